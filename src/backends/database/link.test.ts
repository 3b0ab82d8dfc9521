import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { Link, POOL_HINT } from './link.ts'
import { Notifier } from './notifier.ts'
import { withTimeout } from './request-queue.ts'

it('reports a connection timeout as such, and not as a cancellation by the caller', async () => {
  const clock = manualClock()
  const silent = new Link({ clock, connectMs: 2000, open: () => new Promise<never>(() => undefined) })
  const answer = silent.run(new AbortController().signal, () => Promise.resolve())
  const refused = expect(answer).rejects.toThrow('no connection within 2000 ms')
  await clock.advanceAsync(2000)
  await refused
  expect(clock.pendingTimers()).toBe(0)
})

it('names a full pool as a possible cause', async () => {
  const clock = manualClock()
  const open = (): Promise<never> => new Promise(() => undefined)
  const full = new Link({ clock, connectMs: 2000, hint: POOL_HINT, open })
  const answer = full.run(new AbortController().signal, () => Promise.resolve())
  const refused = expect(answer).rejects.toThrow('perhaps all connections of the pool are in use')
  await clock.advanceAsync(2000)
  await refused
})

it.each([
  ['keeps a connection whose opening took most of the time of a request', 700, 150, 1],
  ['replaces a connection that opened at once and does not answer', 10, 5000, 2],
])('%s', async (_, openingMs, answerMs, connections) => {
  const clock = manualClock()
  let opened = 0
  const open = async () => {
    opened++
    await pause(clock, openingMs)
    return { close: () => Promise.resolve() }
  }
  const link = new Link({ clock, connectMs: 2000, open })
  const ask = async (ms: number): Promise<unknown> => {
    const answer = withTimeout(clock, { timeoutMs: 800 }, (signal) =>
      link.run(signal, () => pause(clock, ms)),
    )
    const outcome = answer.catch((error: unknown) => error)
    await clock.advanceAsync(800)
    return outcome
  }
  expect(await ask(answerMs)).toMatchObject({ code: 'TIMEOUT' })
  expect(await ask(150)).toBeUndefined()
  expect(opened).toBe(connections)
})

it('wakes the readers once when a connection that delivers notifications is lost', async () => {
  const clock = manualClock()
  const notifier = new Notifier(clock)
  let lose = (): void => undefined
  const open = ({ lost }: { readonly lost: () => void }) => {
    lose = lost
    notifier.isReceiving = true
    return Promise.resolve({ close: () => Promise.resolve() })
  }
  const { signal } = new AbortController()
  await new Link({ clock, notifier, connectMs: 2000, open }).run(signal, () => Promise.resolve())
  const reader = notifier.reader('billing', signal)
  const isWoken = async (): Promise<boolean> => {
    const next = reader.next(1000)
    lose()
    await clock.advanceAsync(1000)
    return (await next) !== undefined
  }
  expect([await isWoken(), await isWoken()]).toEqual([true, false])
})

it('opens no connection after it was closed', async () => {
  let open = 0
  const connect = async () => (open++, { close: async () => void open-- })
  const link = new Link({ clock: manualClock(), connectMs: 2000, open: connect })
  const ask = (): Promise<void> => link.run(new AbortController().signal, () => Promise.resolve())
  await ask()
  await link.close()
  await expect(ask()).rejects.toThrow('closed')
  expect(open).toBe(0)
})
