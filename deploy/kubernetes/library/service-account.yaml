apiVersion: v1
kind: ServiceAccount
metadata: { name: billing-election, namespace: default }
