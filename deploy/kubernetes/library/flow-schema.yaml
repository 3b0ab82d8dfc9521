# Renewals go through the API server's own queue for leader election, not through that of all service accounts.
# This version of the API is there from Kubernetes 1.29 on.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: default-billing-election }
spec:
  matchingPrecedence: 900
  priorityLevelConfiguration: { name: leader-election }
  distinguisherMethod: { type: ByUser }
  rules:
    - subjects:
        - { kind: ServiceAccount, serviceAccount: { name: billing-election, namespace: default } }
      resourceRules:
        - apiGroups: ['coordination.k8s.io']
          resources: ['leases']
          namespaces: ['default']
          verbs: ['create', 'get', 'update', 'watch']
