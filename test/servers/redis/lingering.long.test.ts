/** Locks after the shutdown signal on a server without an identity, where each new session waits a lease. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { RedisServer } from '../redis.ts'

const PROGRAM = fileURLToPath(new URL('fixtures/lingering.ts', import.meta.url))
/** A session that kept its process alive would be given up only after 30 s. */
const EXIT_WITHIN_MS = 20_000

async function serverWithoutIdentity(isCluster: boolean): Promise<RedisServer> {
  const server = await RedisServer.start(isCluster ? ['--cluster-enabled', 'yes'] : [])
  onTestFinished(() => server.close())
  await server.operator.call('ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '&*', '+@all', '-info')
  if (!isCluster) return server
  await server.operator.call('CLUSTER', 'ADDSLOTSRANGE', '0', '16383')
  await server.operator.call('CONFIG', 'SET', 'cluster-announce-ip', '127.0.0.1')
  await expect.poll(() => server.operator.call('CLUSTER', 'INFO'), { timeout: 20_000 }).toContain('state:ok')
  return server
}

async function sessionsOn({ operator }: RedisServer): Promise<string[]> {
  const [key] = await operator.keys('*:sessions')
  return key === undefined ? [] : (await operator.hvals(key)).map((row) => row.split(' ')[0]!)
}

it.each([
  ['url', 'nothing'],
  ['url', 'process.exit()'],
  ['url', 'close()'],
  ['url', 'a silent server'],
  ['redis', 'nothing'],
  ['ioredis cluster', 'nothing'],
  ['redis cluster', 'nothing'],
])('with %s they keep one session, and the process ends after %s', async (client, ending) => {
  const server = await serverWithoutIdentity(client.endsWith('cluster'))
  const child = spawn(process.execPath, [PROGRAM, `redis://app:secret@${server.address}`, client, ending], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
  const sessions: string[] = []
  for (let call = 0; call < 3; call++) {
    if (call > 0) child.stdin.write('go on')
    expect(await lines.next()).toMatchObject({ value: 'locked' })
    sessions.push(...(await sessionsOn(server)))
  }
  expect(sessions).toEqual([sessions[0], sessions[0], sessions[0]])

  const isSilent = ending === 'a silent server'
  if (isSilent) await server.operator.call('CLIENT', 'PAUSE', 2 * EXIT_WITHIN_MS, 'WRITE')
  child.stdin.write('go on')
  expect(await once(child, 'exit', { signal: AbortSignal.timeout(EXIT_WITHIN_MS) })).toEqual([0, null])
  if (isSilent) await server.operator.call('CLIENT', 'UNPAUSE')
  else await expect.poll(() => sessionsOn(server)).toEqual([])
})
