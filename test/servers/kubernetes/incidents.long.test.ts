import { expect } from 'vitest'
import { testIncidents } from '../../support/incidents/table.ts'
import { KubernetesServer, type User } from '../kubernetes.ts'

const RBAC = '/apis/rbac.authorization.k8s.io/v1/namespaces/default'

testIncidents(
  'Kubernetes',
  async () => {
    const server = await KubernetesServer.start()
    const as = async (name: User, verbs: readonly string[], resourceNames?: readonly string[]) => {
      const rules = [{ apiGroups: ['coordination.k8s.io'], resources: ['leases'], resourceNames, verbs }]
      const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name }
      const binding = { metadata: { name }, roleRef, subjects: [{ kind: 'User', name }] }
      expect(await server.call('POST', `${RBAC}/roles`, { metadata: { name }, rules })).toMatchObject({
        status: 201,
      })
      expect(await server.call('POST', `${RBAC}/rolebindings`, binding)).toMatchObject({ status: 201 })
      return { MANDATE_BACKEND: 'k8s://default', KUBECONFIG: server.kubeconfig(name) }
    }
    const restart = (): Promise<void> => {
      server.api.start()
      return server.ready()
    }
    return {
      app: await as('worker', ['create', 'get', 'update', 'watch']),
      reader: await as('stranger', ['get', 'watch']),
      outboxReader: await as('auditor', ['get', 'watch'], ['outbox']),
      canList: false,
      outage: { begin: () => server.api.kill('SIGKILL'), end: restart },
      close: () => server.close(),
    }
  },
  { namesDeadLeaders: true },
)
