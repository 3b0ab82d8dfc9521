import { expect, it, onTestFinished } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { redisFacts } from '../../../src/backends/redis/facts.ts'
import { createElection } from '../../../src/election/election.ts'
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

it('the warning and doctor say to grant INFO, and stop once it is granted', async () => {
  const server = await RedisServer.start()
  onTestFinished(() => server.close())
  const database = `redis://app:secret@${server.address}`
  const advice = async (...rights: string[]): Promise<string[]> => {
    await server.operator.call('ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '&*', ...rights)
    const said: string[] = []
    const onBackgroundFailure = ({ error }: { error: unknown }): void => void said.push(String(error))
    const backend = redis({ database, leaseMs: 4000, onBackgroundFailure })
    await createElection({ name: 'billing', backend }).campaign()
    await backend.close()
    const { warnings = [] } = await redisFacts(database, AbortSignal.timeout(20_000))
    return [...said, ...warnings.map(({ fix }) => fix)].filter((text) => text.includes('+info'))
  }
  expect(await advice('+@all', '-@dangerous')).toHaveLength(2)
  expect(await advice('+info')).toEqual([])
})

it('a process that exits releases its elections', async () => {
  const server = await RedisServer.start()
  onTestFinished(() => server.close())
  await server.age('mandate')
  await playExits('redis', server.url, redis({ database: server.url }), ['idle', 'writing', 'waiting'])
})
