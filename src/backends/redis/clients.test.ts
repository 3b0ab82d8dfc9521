import { EventEmitter, once } from 'node:events'
import { createServer as createTcpServer, type AddressInfo } from 'node:net'
import { createServer } from 'node:tls'
import { expect, it, onTestFinished, vi } from 'vitest'
import { messageOf } from '../../errors.ts'
import { redis } from '../redis.ts'
import { checkOf, connect } from './clients.ts'
import { failureOf } from './failures.ts'
import { keySlot } from './key-slot.ts'
import { sentinelsFrom } from './sentinels.ts'

it.each([
  ['answers', () => Promise.resolve('PONG'), 0],
  ['refuses', () => Promise.reject(new Error('NOPERM')), 0],
  ['is given up', () => Promise.reject(new Error('Command timed out')), 1],
  ['ignores', () => new Promise(() => undefined), 1],
])('pings the subscriber connection every 5 s, and the server %s', async (_, answer, losses) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [ping, lost] = [vi.fn(answer), vi.fn()]
  const check = checkOf({ ping }, lost)
  for (let second = 1; second <= 10; second++) {
    await vi.advanceTimersByTimeAsync(1000)
    expect(check(second)).toBe(second)
  }
  expect([ping.mock.calls.length, lost.mock.calls.length]).toEqual([2 - losses, losses])
})

it('names the version that a sentinel of the package redis needs', () => {
  const database = { evalSha: vi.fn(), getSentinelNode: vi.fn() } as never
  expect(() => redis({ database })).toThrow('createSentinel needs redis 6')
})

it('rotates the list of sentinels to start at any of them', () => {
  const options = { sentinels: ['a', 'b', 'c'] }
  expect(sentinelsFrom(0, options)).toEqual({ sentinels: ['a', 'b', 'c'] })
  expect(sentinelsFrom(1, options)).toEqual({ sentinels: ['b', 'c', 'a'] })
  expect(sentinelsFrom(1, { sentinelRootNodes: ['a', 'b'] })).toEqual({ sentinelRootNodes: ['b', 'a'] })
  expect(sentinelsFrom(1, {})).toEqual({})
})

const clientOf = (more: object = {}): object =>
  Object.assign(new EventEmitter(), { connect: async () => undefined, subscribe: vi.fn() }, more)

it.each([
  ['goes on to the next root node', true, 'open'],
  ['names the error of the last root node', false, 'connect ECONNREFUSED'],
])('a cluster of the package redis %s', async (_, isOneLeft, outcome) => {
  const cluster = clientOf({
    nodeClient: vi.fn(),
    duplicate: clientOf,
    async connect(this: EventEmitter) {
      this.emit('error', new Error('connect ECONNREFUSED'))
      if (!isOneLeft) throw new Error('All the root nodes are unavailable')
    },
  })
  const [lost, { signal }] = [vi.fn(), new AbortController()]
  const database = { evalSha: vi.fn(), duplicate: () => cluster }
  const opening = connect({ database, channel: 'c', signal, heard: vi.fn(), warn: vi.fn(), lost })
  expect(await opening.then(() => 'open', messageOf)).toBe(outcome)
  expect(lost).not.toHaveBeenCalled()
})

it.each([
  [undefined, 'open'],
  ['None of the sentinels are available', /^no listed sentinel names a master.*ECONNREFUSED$/],
  ['no valid master node', 'the master is down'],
])('a sentinel of the package redis skips a dead root node, and then meets: %s', async (failure, outcome) => {
  const duplicate = (): object =>
    clientOf({
      getSentinelNode: vi.fn(),
      duplicate,
      async connect(this: EventEmitter) {
        this.emit('error', 'obseve client error: Error: connect ECONNREFUSED')
        this.emit('error', new Error('connect ECONNREFUSED'))
        if (failure === undefined) return
        this.emit('end')
        throw new Error(failure)
      },
    })
  const [lost, { signal }] = [vi.fn(), new AbortController()]
  const database = { evalSha: vi.fn(), duplicate }
  const opening = connect({ database, channel: 'c', signal, heard: vi.fn(), warn: vi.fn(), lost })
  const output = (error: unknown): string => messageOf(failureOf(error, 'mandate'))
  expect(await opening.then(() => 'open', output)).toMatch(outcome)
  expect(lost).not.toHaveBeenCalled()
})

it('handles the errors of the sentinels of ioredis before the master is ready', async () => {
  const listeners: number[] = []
  const duplicate = (): object => {
    const client = clientOf({
      options: {},
      subscribe: async () => undefined,
      ping: async () => undefined,
    }) as EventEmitter
    return clientOf({
      duplicate,
      connector: { failoverDetector: { sentinels: [{ client }] } },
      async connect(this: EventEmitter) {
        this.emit('connect')
        listeners.push(client.listenerCount('error'))
      },
    })
  }
  const [database, { signal }] = [{ defineCommand: vi.fn(), duplicate }, new AbortController()]
  await connect({ database, channel: 'c', signal, heard: vi.fn(), warn: vi.fn(), lost: vi.fn() })
  expect(listeners[0]).toBe(1)
})

it('disconnects from a master that has lost the keys, or was removed from its cluster', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const slots: object[] = []
  const [lost, run] = [vi.fn(), vi.fn(async () => 1)]
  const cluster = clientOf({ slots, nodeClient: vi.fn(), duplicate: clientOf, sendCommand: run })
  const database = { evalSha: vi.fn(), duplicate: () => cluster }
  const open = () =>
    connect({
      database,
      channel: 'c',
      signal: new AbortController().signal,
      heard: vi.fn(),
      warn: vi.fn(),
      lost,
    })
  await expect(open()).rejects.toThrow('knows no master')

  slots[keySlot('c')] = { master: { id: 'old' } }
  const connection = await open()
  await connection.run('', [], [])
  expect(lost).not.toHaveBeenCalled()
  slots[keySlot('c')] = { master: { id: 'new' } }
  await connection.run('', [], [])
  expect(lost).toHaveBeenCalledTimes(1)

  vi.advanceTimersByTime(5000)
  run.mockRejectedValue(new Error('CLUSTERDOWN Hash slot not served'))
  await expect(connection.run('', [], [])).rejects.toThrow('CLUSTERDOWN')
  expect(lost).toHaveBeenCalledTimes(2)
})

it('sends the host of a rediss URL as the server name', async () => {
  const names = new Set<string>()
  const server = createServer({
    SNICallback: (name, done) => {
      names.add(name)
      done(new Error('no certificate'))
    },
  })
  onTestFinished(() => void server.close())
  await once(server.listen(0, 'localhost'), 'listening')
  const database = `rediss://localhost:${(server.address() as AddressInfo).port}`
  const { signal } = new AbortController()
  await connect({ database, channel: 'c', signal, heard: vi.fn(), warn: vi.fn(), lost: vi.fn() }).catch(
    String,
  )
  expect([...names]).toEqual(['localhost'])
}, 60_000)

it('names TLS among the causes if the server resets a new connection', async () => {
  const server = createTcpServer((socket) => socket.once('data', () => socket.resetAndDestroy()))
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const database = `redis://127.0.0.1:${(server.address() as AddressInfo).port}`
  const { signal } = new AbortController()
  const opening = connect({ database, channel: 'c', signal, heard: vi.fn(), warn: vi.fn(), lost: vi.fn() })
  expect(await opening.catch((error: unknown) => messageOf(failureOf(error, 'mandate')))).toContain(
    'expects TLS',
  )
}, 60_000)
