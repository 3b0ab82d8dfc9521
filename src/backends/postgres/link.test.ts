import { expect, it, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { Notifier } from '../database/notifier.ts'
import type { ConnectionEvents } from './clients.ts'
import { PostgresLink } from './link.ts'

/**
 * `when` says when notifications from other connections arrive. PgBouncer in transaction mode passes some on with the answer to
 * a statement.
 */
async function reportsOf(
  when: 'always' | 'never' | 'with answers',
): Promise<{ readonly arrive: boolean; readonly reports: string[] }> {
  const clock = manualClock()
  const notifier = new Notifier(clock)
  const reports: string[] = []
  const listeners: ConnectionEvents[] = []
  let payload = ''
  const link = new PostgresLink({
    notifier,
    leaseMs: 1000,
    connectMs: 1000,
    channel: 'mandate',
    lockStatement: '',
    env: { clock, random: seededRandom(1), report: ({ error }) => void reports.push(String(error)) },
    source: {
      hasSessions: true,
      connect: (_channel, on) => {
        listeners.push(on)
        const query = () => {
          if (when === 'with answers') listeners.at(-1)?.onNotification(payload)
          return Promise.resolve([])
        }
        return Promise.resolve({ query, close: () => Promise.resolve() })
      },
      connectSecond: () =>
        Promise.resolve({
          query: (text) => {
            payload = /'(probe \w+)'/.exec(text)?.[1] ?? ''
            if (when === 'always') listeners.at(-1)?.onNotification(payload)
            return Promise.resolve([])
          },
          close: () => Promise.resolve(),
        }),
    },
  })
  const ask = (): Promise<unknown> => link.run(new AbortController().signal, ({ query }) => query('SELECT 1'))
  await ask()
  await clock.advanceAsync(1000)
  await ask()
  await clock.advanceAsync(1000)
  listeners.at(-1)?.lost()
  await ask()
  await clock.advanceAsync(2000)
  const { isReceiving } = notifier
  await link.close()
  return { arrive: isReceiving, reports }
}

it('reports missing notifications once, even after another connection', async () => {
  expect(await reportsOf('always')).toEqual({ arrive: true, reports: [] })
  const unheard = { arrive: false, reports: [expect.stringContaining('PgBouncer in transaction mode')] }
  expect(await reportsOf('never')).toEqual(unheard)
  expect(await reportsOf('with answers')).toEqual(unheard)
})

it('does not mistake a blocked event loop for a pooler', async () => {
  const clock = manualClock()
  const connection = { query: async () => [], close: async () => undefined }
  let listener: ConnectionEvents | undefined
  let payload = ''
  const query = async (text: string) => {
    payload = /'(probe \w+)'/.exec(text)?.[1] ?? ''
    return [{ pid: 2 }]
  }
  const link = new PostgresLink({
    notifier: new Notifier(clock),
    leaseMs: 1000,
    connectMs: 1000,
    channel: 'mandate',
    lockStatement: '',
    env: { clock, random: seededRandom(1), report: () => undefined },
    source: {
      hasSessions: true,
      connect: async (_channel, on) => {
        listener = on
        return connection
      },
      connectSecond: async () => ({ ...connection, query }),
    },
  })
  const opening = link.run(new AbortController().signal, connection.query)
  await clock.advanceAsync(1)
  await clock.stallAsync(700)
  await clock.advanceAsync(1)
  listener?.onNotification(payload)
  await opening
  expect(link.keepsLocks).toBe(true)
})

it('ends its probe in time for the first request, however long the lease is', async () => {
  const clock = manualClock()
  const connection = { query: async () => [], close: async () => undefined }
  const link = new PostgresLink({
    notifier: new Notifier(clock),
    leaseMs: 60_000,
    connectMs: 30_000,
    channel: 'mandate',
    lockStatement: '',
    env: { clock, random: seededRandom(1), report: () => undefined },
    source: {
      hasSessions: true,
      connect: async () => connection,
      connectSecond: () => new Promise(() => undefined),
    },
  })
  const startMs = clock.monotonicMs()
  const waitedMs = link.run(new AbortController().signal, async () => clock.monotonicMs() - startMs)
  await clock.advanceAsync(30_000)
  expect(await waitedMs).toBe(2500)
})

it.each([
  ['the server', 1, []],
  ['a pooler', 77, [expect.stringContaining('commits hang')]],
])('while commits hang, it recognizes %s by the login', async (_, loginPid, expected) => {
  const clock = manualClock()
  const reports: string[] = []
  const hang = vi.fn(() => new Promise<never>(() => undefined))
  const connection = { loginPid, query: async () => [{ pid: 1 }], close: async () => undefined }
  const link = new PostgresLink({
    notifier: new Notifier(clock),
    leaseMs: 1000,
    connectMs: 1000,
    channel: 'mandate',
    lockStatement: '',
    env: { clock, random: seededRandom(1), report: ({ error }) => void reports.push(String(error)) },
    source: {
      hasSessions: true,
      connect: async () => connection,
      connectSecond: async () => ({ ...connection, query: hang }),
    },
  })
  await Promise.all([link.run(new AbortController().signal, connection.query), clock.advanceAsync(1000)])
  expect(hang).toHaveBeenCalledWith(expect.stringMatching(/'lock_timeout', '1000'.*pg_notify/))
  expect(link.keepsLocks).toBe(loginPid === 1)
  expect(reports).toEqual(expected)
})

it('probes again if two connections are lost during the probe', async () => {
  const clock = manualClock()
  const report = vi.fn<() => void>()
  const connection = { query: async () => [], close: async () => undefined }
  const listeners: ConnectionEvents[] = []
  const query = async (text: string) => {
    const listener = listeners.at(-1)
    // `pg` reports a lost connection twice, as 'error' and as 'end'.
    if (listeners.length <= 2) for (const _ of ['error', 'end']) listener?.lost()
    else listener?.onNotification(/'(probe \w+)'/.exec(text)?.[1] ?? '')
    return [{ pid: 2 }]
  }
  const link = new PostgresLink({
    notifier: new Notifier(clock),
    leaseMs: 1000,
    connectMs: 1000,
    channel: 'mandate',
    lockStatement: '',
    env: { clock, random: seededRandom(1), report },
    source: {
      hasSessions: true,
      connect: async (_channel, on) => {
        listeners.push(on)
        return connection
      },
      connectSecond: async () => ({ ...connection, query }),
    },
  })
  const ask = (): Promise<unknown> => link.run(new AbortController().signal, connection.query)
  for (let count = 0; count < 3; count++) await Promise.all([ask(), clock.advanceAsync(1000)])
  expect(link.keepsLocks).toBe(true)
  expect(report).not.toHaveBeenCalled()
})
