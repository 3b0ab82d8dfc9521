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
      # A sidecar that starts before the program and stops after it (Kubernetes 1.29).
      initContainers:
        - name: mandate
          image: mandate:1.0.0-rc.3
          restartPolicy: Always
          args: ['serve', 'billing', '--http', ':4040']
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
          # The program starts once this succeeds. Unlike /readyz, /livez does not wait for the API server.
          startupProbe: { httpGet: { path: /livez, port: election }, periodSeconds: 1, failureThreshold: 120 }
          livenessProbe: { httpGet: { path: /livez, port: election }, periodSeconds: 10, failureThreshold: 3 }
          resources:
            requests: { cpu: 10m, memory: 64Mi }
            limits: { memory: 192Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: ['ALL'] }
      containers:
        - name: billing
          # Asks http://127.0.0.1:4040/leader, with the token, before it does what only the leader does.
          # Its root file system is read-only but for /tmp: mount an emptyDir where else it writes.
          image: billing:latest
          env:
            # kubectl create secret generic -n default billing-election-http --from-literal=token="$(openssl rand -hex 32)"
            - name: MANDATE_HTTP_TOKEN
              valueFrom: { secretKeyRef: { name: billing-election-http, key: token } }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: ['ALL'] }
