import { it, onTestFinished } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { playExits } from '../release-on-exit.ts'
import { playProfile, rewritingProxy } from '../hosted-profile.ts'
import { RedisServer } from '../redis.ts'

it.each([
  ['INFO and TIME in scripts', '+@all', ['INFO', 'TIME']],
  ['EVALSHA', '+@all -evalsha', []],
  ['a replication id and pub/sub', '+@all -info -@pubsub', []],
])('elects without %s', async (_, rights, hidden) => {
  const server = await RedisServer.start(hidden.flatMap((name) => ['--rename-command', name, `Y${name}`]))
  onTestFinished(() => server.close())
  await server.operator.call('ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '&*', ...rights.split(' '))
  // Clients reach the renamed commands, and scripts do not.
  const rename = (sent: string): string =>
    sent.replaceAll(/\$4\r\n(info|time)\r\n/gi, (_all, name: string) => `$5\r\nY${name}\r\n`)
  const address = hidden.length > 0 ? await rewritingProxy(server.address, rename) : server.address
  const database = (): string => `redis://app:secret@${address}`
  await playProfile(
    (options) => redis({ database, ...options }),
    () => server.operator.flushall(),
  )
})

it('a process that exits releases its elections', async () => {
  const server = await RedisServer.start()
  onTestFinished(() => server.close())
  await server.age('mandate')
  await playExits('redis', server.url, redis({ database: server.url }), ['idle', 'writing', 'waiting'])
})
