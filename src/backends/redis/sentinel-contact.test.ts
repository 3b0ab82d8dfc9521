import { expect, it, onTestFinished, vi } from 'vitest'
import { SentinelContact } from './sentinel-contact.ts'

const silent = (): Promise<never> => new Promise(() => undefined)
const failing = (message: string) => () => Promise.reject(new Error(message))

function contactWith(...pings: readonly (() => Promise<unknown>)[]) {
  const lost = vi.fn()
  const contact = new SentinelContact({ lost, warn: vi.fn() })
  return { contact, lost, listeners: pings.map((ping) => contact.add({ ping })) }
}

it.each([
  ['answers', () => Promise.resolve('PONG')],
  ['forbids PING', failing('NOPERM')],
])('one sentinel that %s is enough to confirm, and a silent one is asked only once', async (_, answer) => {
  const ignored = vi.fn(silent)
  const { contact } = contactWith(ignored, failing('ECONNREFUSED'), answer)
  await contact.confirm()
  await contact.confirm()
  expect(ignored).toHaveBeenCalledOnce()
})

it('a confirmation rejects if all sentinels fail', async () => {
  const { contact } = contactWith(failing('Command timed out'), failing('Command timed out'))
  await expect(contact.confirm()).rejects.toThrow('no sentinel confirms the master: Command timed out')
})

it('a confirmation rejects when the connection is closed', async () => {
  const { contact } = contactWith(silent)
  const confirmed = contact.confirm()
  contact.destroy()
  await expect(confirmed).rejects.toThrow('closed')
})

it('the master is looked up again when the last subscription ends', () => {
  const { lost, listeners } = contactWith(silent, silent, silent)
  const [first, second, dead] = listeners
  dead?.failed()
  first?.subscribed()
  second?.subscribed()
  first?.failed()
  expect(lost).not.toHaveBeenCalled()
  second?.failed()
  expect(lost).toHaveBeenCalledOnce()
})

it('a sentinel that has promoted a replica does not confirm the old master', async () => {
  const { contact, listeners } = contactWith(() => Promise.resolve('PONG'))
  const confirmed = contact.confirm()
  listeners[0]?.promoted()
  await expect(confirmed).rejects.toThrow('a replica was promoted')
})

it('a listener that reconnects beside a silent one confirms nothing, and causes no look-up', async () => {
  const { contact, lost, listeners } = contactWith(silent, () => Promise.resolve('PONG'))
  for (const listener of listeners) listener.subscribed()
  listeners[1]?.failed()
  listeners[1]?.subscribed()
  const confirmed = vi.fn()
  void contact.confirm().then(confirmed)
  await new Promise(setImmediate)
  expect(confirmed).not.toHaveBeenCalled()
  expect(lost).not.toHaveBeenCalled()
  listeners[0]?.failed()
  expect(lost).toHaveBeenCalledOnce()
})

it('keeps the connection if a dead sentinel fails after another one has confirmed', async () => {
  const late = new Promise(setImmediate).then(failing('Command timed out'))
  const { contact, lost } = contactWith(
    () => late,
    () => Promise.resolve('PONG'),
  )
  await contact.confirm()
  await new Promise(setImmediate)
  expect(lost).not.toHaveBeenCalled()
})

it.each([
  [['failed', 'subscribed'], 9000, false],
  [['failed', 'subscribed'], 10_000, true],
  [['failed', 'subscribed', 'failed'], 10_000, false],
  [['promoted', 'failed', 'subscribed'], 10_000, false],
] as const)(
  'a sentinel that %j %d ms before another one confirmed counts: %s',
  async (events, ms, counts) => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const answer = () => Promise.resolve('PONG')
    const { contact, listeners } = contactWith(
      vi.fn<() => Promise<unknown>>(silent).mockImplementationOnce(answer),
      answer,
    )
    for (const listener of listeners) listener.subscribed()
    for (const event of events) listeners[1]?.[event]()
    await vi.advanceTimersByTimeAsync(ms)
    await contact.confirm()
    await vi.advanceTimersByTimeAsync(60_000)
    let isConfirmed = false
    void contact.confirm().then(() => (isConfirmed = true))
    await vi.advanceTimersByTimeAsync(1)
    expect(isConfirmed).toBe(counts)
  },
)
