import { testIncidents } from '../../support/incidents/table.ts'
import { ConsulServers } from '../consul.ts'

testIncidents('Consul', async () => {
  const servers = await ConsulServers.start({ masterToken: '5e0dcd54-0000-4000-8000-00000000cafe' })
  const server = servers.first
  const as = async (policy: string, more = '') => {
    const rules = `key_prefix "leaders/" { policy = "${policy}" }\nsession_prefix "" { policy = "${policy}" }\n${more}`
    await server.put('/v1/acl/policy', JSON.stringify({ Name: policy, Rules: rules }))
    const token = await server.put('/v1/acl/token', JSON.stringify({ Policies: [{ Name: policy }] }))
    return {
      MANDATE_BACKEND: `consul://${server.address}/leaders`,
      CONSUL_HTTP_TOKEN: (token as { readonly SecretID: string }).SecretID,
    }
  }
  const agent = 'agent_prefix "" { policy = "read" }'
  return {
    app: await as('write', agent),
    reader: await as('read', agent),
    canList: false,
    outage: { begin: () => server.kill(), end: () => server.restart() },
    close: () => servers.close(),
  }
})
