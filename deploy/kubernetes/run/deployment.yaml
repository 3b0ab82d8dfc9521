apiVersion: apps/v1
kind: Deployment
metadata: { name: billing, namespace: default, labels: { app: billing } }
spec:
  replicas: 2
  selector: { matchLabels: { app: billing } }
  template:
    metadata: { labels: { app: billing } }
    spec:
      serviceAccountName: billing-election
      # Longer than the program takes to stop, plus the 7 s that resigning may take.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        # A number, because the kubelet cannot check the name that an image may give.
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      volumes:
        # The root file systems are read-only.
        - { name: tmp, emptyDir: {} }
      containers:
        - name: billing
          # Holds your program and mandate: see docs/backends/kubernetes.md.
          # If your program calls createElection() itself, generate this file with --library instead.
          image: billing:latest
          # The first process of the container: it passes signals on, and collects orphans.
          command: ['mandate']
          args: ['run', 'billing', '--http', ':4040', '--stop-timeout', '20s', '--', 'node', 'main.js']
          env:
            - name: MANDATE_BACKEND
              value: 'k8s://default?leader-label=mandate.dev/leader=billing&events=true'
            - { name: MANDATE_LOG_FORMAT, value: json }
            - { name: MANDATE_CANDIDATE_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            # kubectl create secret generic -n default billing-election-http --from-literal=token="$(openssl rand -hex 32)"
            - name: MANDATE_HTTP_TOKEN
              valueFrom: { secretKeyRef: { name: billing-election-http, key: token } }
          ports:
            - { name: election, containerPort: 4040 }
          # Probes need no token. Readiness never depends on who leads, or a rolling update would wait for itself.
          readinessProbe: { httpGet: { path: /readyz, port: election }, periodSeconds: 5 }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: ['ALL'] }
