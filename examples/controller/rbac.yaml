# The controller's own permissions. Those of its election are in manifests.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: checksums, namespace: default }
rules:
  - { apiGroups: [''], resources: ['configmaps'], verbs: ['list', 'watch', 'update'] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: checksums, namespace: default }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: checksums }
subjects:
  - { kind: ServiceAccount, name: checksums-election, namespace: default }
