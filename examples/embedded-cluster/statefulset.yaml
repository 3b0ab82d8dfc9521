# Three replicas with a volume each. First make the secrets:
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
kind: StatefulSet
metadata: { name: billing, labels: { app: billing } }
spec:
  replicas: 3
  serviceName: billing-peers
  # One by one, the first would wait for a cluster, and the others for the first.
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: billing } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: ['ReadWriteOnce']
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: billing } }
    spec:
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        # Lets that user write to the volume.
        fsGroup: 65532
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
              value: 'raft://?discover=dns:billing-peers:7401&expect=3&bootstrap=manual&listen=:7401&data=/data/mandate&secret-file=/etc/billing/secret'
            - name: MANDATE_HTTP_TOKEN
              valueFrom: { secretKeyRef: { name: billing-peers, key: http-token } }
          readinessProbe: { httpGet: { path: /readyz, port: 4040 }, periodSeconds: 5 }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: secret, mountPath: /etc/billing, readOnly: true }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: ['ALL'] }
