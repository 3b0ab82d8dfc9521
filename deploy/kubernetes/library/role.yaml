apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: billing-election, namespace: default }
rules:
  - { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create'] }
  - apiGroups: ['coordination.k8s.io']
    resources: ['leases']
    resourceNames: ['billing', 'billing.failure-report']
    verbs: ['get', 'update', 'watch']
  - { apiGroups: [''], resources: ['pods/status'], verbs: ['patch'] }
  - { apiGroups: [''], resources: ['events'], verbs: ['create'] }
