import { testIncidents } from '../../support/incidents/table.ts'
import { EtcdEnsemble } from '../etcd.ts'

const USERS = [
  'user add root:secret',
  'user grant-role root root',
  ...['read', 'readwrite'].flatMap((role) => [
    `role add ${role}`,
    `role grant-permission ${role} --prefix=true ${role} team/`,
    `user add ${role}:secret`,
    `user grant-role ${role} ${role}`,
  ]),
  'auth enable',
]

testIncidents('etcd', async () => {
  const servers = await EtcdEnsemble.start({ folder: 'memory', flags: { 'bcrypt-cost': '4' } })
  for (const command of USERS) await servers.etcdctl(...command.split(' '))
  const server = servers.first
  const as = (user: string) => ({
    MANDATE_BACKEND: `etcd://${server.address}/team?user=${user}`,
    MANDATE_ETCD_PASSWORD: 'secret',
  })
  return {
    app: as('readwrite'),
    reader: as('read'),
    canList: false,
    outage: { begin: () => server.kill(), end: () => server.process.start() },
    close: () => servers.close(),
  }
})
