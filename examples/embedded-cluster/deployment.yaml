# Three replicas without volumes. First make the secrets:
# kubectl create secret generic billing-peers --from-literal=secret="$(openssl rand -base64 32)" --from-literal=http-token="$(openssl rand -hex 32)"
apiVersion: v1
kind: Service
metadata: { name: billing-peers }
spec:
  clusterIP: None
  # A replica is ready when it has a cluster, and needs the others for that.
  publishNotReadyAddresses: true
  selector: { app: billing }
  ports:
    - { name: peers, port: 7401 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: billing, labels: { app: billing } }
spec:
  replicas: 3
  selector: { matchLabels: { app: billing } }
  template:
    metadata: { labels: { app: billing } }
    spec:
      # For the program to stop, and for another replica to take over the vote.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      # Losing a node must not take most voters with it.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: billing } }
      volumes:
        - { name: secret, secret: { secretName: billing-peers } }
      containers:
        - name: billing
          # Holds your program and mandate: see docs/backends/kubernetes.md.
          image: billing:latest
          command: ['mandate']
          args: ['run', 'billing', '--http', ':4040', '--stop-timeout', '15s', '--', 'node', 'main.js']
          env:
            - name: MANDATE_BACKEND
              value: 'raft://?discover=dns:billing-peers:7401&expect=3&bootstrap=auto&listen=:7401&secret-file=/etc/billing/secret'
            - name: MANDATE_HTTP_TOKEN
              valueFrom: { secretKeyRef: { name: billing-peers, key: http-token } }
          readinessProbe: { httpGet: { path: /readyz, port: 4040 }, periodSeconds: 5 }
          volumeMounts:
            - { name: secret, mountPath: /etc/billing, readOnly: true }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: ['ALL'] }
