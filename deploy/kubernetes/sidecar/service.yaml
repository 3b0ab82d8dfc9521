# Routes to the leader. Just after a change of leader, requests may still reach the former one.
apiVersion: v1
kind: Service
metadata: { name: billing-leader, namespace: default }
spec:
  selector: { app: billing, mandate.dev/leader: billing }
  ports:
    # 8080 stands for where the program listens.
    - { name: http, port: 80, targetPort: 8080 }
