apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: billing-election, namespace: default }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: billing-election }
subjects:
  - { kind: ServiceAccount, name: billing-election, namespace: default }
