import { it, onTestFinished } from 'vitest'
import { mysql } from '../../../src/backends/mysql.ts'
import { playExits } from '../release-on-exit.ts'
import { playProfile, rewritingProxy } from '../hosted-profile.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

async function wipe(server: MysqlServer): Promise<void> {
  const client = await server.client()
  for (const table of ['election', 'session', 'store']) await client.query(`TRUNCATE mandate_${table}`)
}

it('elects without named locks and an identity', async () => {
  const server = await MysqlServer.start()
  onTestFinished(() => server.close())
  const address = await rewritingProxy(server.address, (sent) =>
    sent.replaceAll('_lock(', '_lack(').replace('uuid_short', 'uuid_shirt'),
  )
  await playProfile(
    (options) => mysql({ database: () => urlOf(address), ...options }),
    () => wipe(server),
  )
})

it('a process that exits releases its elections over TLS', async () => {
  const server = await MysqlServer.start()
  onTestFinished(() => server.close())
  const database = `${urlOf(server.address)}?sslmode=no-verify`
  const plain = urlOf(server.address)
  for (const url of [database, `${plain}?compress=true`, `pool+${plain}`])
    await playExits('mysql', url, mysql({ database }))
})
