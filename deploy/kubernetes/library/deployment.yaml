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
          # Calls createElection() with the name 'billing', and closes that election on SIGTERM.
          image: billing:latest
          command: ['node', 'main.js']
          env:
            # Your program has to pass it on: await backendFromUrl(process.env.MANDATE_BACKEND)
            - name: MANDATE_BACKEND
              value: 'k8s://default?leader-label=mandate.dev/leader=billing&events=true'
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: ['ALL'] }
