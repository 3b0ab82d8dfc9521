apiVersion: v1
kind: ServiceAccount
metadata: { name: checksums-election, namespace: default }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: checksums-election, namespace: default }
rules:
  - { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create'] }
  - apiGroups: ['coordination.k8s.io']
    resources: ['leases']
    resourceNames: ['checksums', 'checksums.failure-report']
    verbs: ['get', 'update', 'watch']
  - { apiGroups: [''], resources: ['pods/status'], verbs: ['patch'] }
  - { apiGroups: [''], resources: ['events'], verbs: ['create'] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: checksums-election, namespace: default }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: checksums-election }
subjects:
  - { kind: ServiceAccount, name: checksums-election, namespace: default }
---
# Routes to the leader. Just after a change of leader, requests may still reach the former one.
apiVersion: v1
kind: Service
metadata: { name: checksums-leader, namespace: default }
spec:
  selector: { app: checksums, mandate.dev/leader: checksums }
  ports:
    # 8080 stands for where the program listens.
    - { name: http, port: 80, targetPort: 8080 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: checksums, namespace: default, labels: { app: checksums } }
spec:
  replicas: 2
  selector: { matchLabels: { app: checksums } }
  template:
    metadata: { labels: { app: checksums } }
    spec:
      serviceAccountName: checksums-election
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
        - name: checksums
          # Calls createElection() with the name 'checksums', and closes that election on SIGTERM.
          image: checksums:1
          command: ['node', 'main.js']
          env:
            # Your program has to pass it on: await backendFromUrl(process.env.MANDATE_BACKEND)
            - name: MANDATE_BACKEND
              value: 'k8s://default?leader-label=mandate.dev/leader=checksums&events=true'
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: ['ALL'] }
