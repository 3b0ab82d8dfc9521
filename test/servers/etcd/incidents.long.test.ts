import { testIncidents } from '../../support/incidents/table.ts'
import { EtcdEnsemble } from '../etcd.ts'

const GRANTS = { app: 'readwrite team/', reader: 'read team/', outbox: 'read team/outbox/' }
const USERS = [
  'user add root:secret',
  'user grant-role root root',
  ...Object.entries(GRANTS).flatMap(([user, grant]) => [
    `role add ${user}`,
    `role grant-permission ${user} --prefix=true ${grant}`,
    `user add ${user}:secret`,
    `user grant-role ${user} ${user}`,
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
    app: as('app'),
    reader: as('reader'),
    outboxReader: as('outbox'),
    canList: false,
    outage: { begin: () => server.kill(), end: () => server.process.start() },
    close: () => servers.close(),
  }
})
