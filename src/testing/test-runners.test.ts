/** An application under the fake timers and the leak detection of a user's test runner. */
import { createHook } from 'node:async_hooks'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createMandate } from '../app/create-mandate.ts'
import { memory } from '../backends/memory.ts'
import { systemClock } from '../system/clock.ts'

const HOUR_MS = 3_600_000

afterEach(() => void vi.useRealTimers())

function application(backend = memory({ timing: { leaseMs: HOUR_MS } })) {
  const shop = createMandate({ name: 'shop', backend, timezone: 'UTC', logger: false })
  onTestFinished(() => shop.close())
  return shop
}

describe('timers that are faked after the application exists', () => {
  it.each([
    {},
    { now: 0 },
    { now: 4e12 },
    { toFake: ['Date' as const] },
    { toFake: ['setTimeout' as const] },
  ])('leave its locks, triggers and loops working, with the options %o', async (options) => {
    const shop = application()
    const work = vi.fn<() => void>()
    shop.cron('report', '0 0 29 2 *', work)
    const elected = Promise.withResolvers<{ isValid(): boolean }>()
    shop.loop('relay', (leadership) => (elected.resolve(leadership), leadership.lost))
    const leadership = await elected.promise
    for (const switchTimers of [() => vi.useFakeTimers(options), () => vi.useRealTimers()]) {
      switchTimers()
      expect(await shop.lock('order', () => 'ran')).toBe('ran')
      await shop.trigger('report', { wait: true })
      expect(leadership.isValid()).toBe(true)
    }
    expect(work).toHaveBeenCalledTimes(2)
  })

  it.for([0, 1, 2, 3, 4, 5])('leave no message behind if they come %i turns into a call', async (turns) => {
    const shop = application()
    shop.cron('report', '0 0 29 2 *', () => undefined)
    await shop.trigger('report', { wait: true })
    const locked = shop.lock('order', () => 'ran')
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate)
    vi.useFakeTimers()
    await shop.trigger('report', { wait: true })
    expect(await locked).toBe('ran')
  })

  it('take over its pending timers from the next call on', async () => {
    const shop = application()
    await using _held = await shop.acquireLock('order')
    const waiting = shop
      .lock('order', () => undefined, { waitMs: HOUR_MS / 2 })
      .catch((error: unknown) => error)
    vi.useFakeTimers()
    await shop.lock('other', () => undefined)
    await vi.advanceTimersByTimeAsync(HOUR_MS / 2)
    expect(await waiting).toMatchObject({ code: 'TIMEOUT' })
  })

  it('run the jobs of a backend that is older than they are', async () => {
    const backend = memory({ timing: { leaseMs: HOUR_MS } })
    vi.useFakeTimers({ now: new Date('2027-03-01T02:00:00Z') })
    const work = vi.fn<() => void>()
    application(backend).cron('report', '0 3 * * *', work)
    await vi.advanceTimersByTimeAsync(2 * HOUR_MS)
    expect(work).toHaveBeenCalledOnce()
  })

  it("leave the clock of a server's backend in real time, except for the date", async () => {
    const clock = systemClock()
    const since = clock.holderInstant()
    vi.useFakeTimers({ now: 4e12 })
    await new Promise<void>((resolve) => void clock.setTimer(1, resolve))
    await new Promise<void>((resolve) => void clock.afterPoll(resolve))
    expect(clock.elapsedMs(since)).toSatisfy((ms: number) => ms >= 1 && ms < HOUR_MS)
    expect(clock.wallMs()).toBe(4e12)
  })
})

it('no async resource of an application counts as an open handle by the rule of Jest', async () => {
  const resources: { hasRef?(): boolean }[] = []
  const hook = createHook({
    init: (_id, type, _trigger, resource) => void (/mandate/i.test(type) && resources.push(resource)),
  }).enable()
  onTestFinished(() => void hook.disable())
  await application().lock('order', () => undefined)
  expect(new Set(resources.map((resource) => resource.hasRef?.()))).toEqual(new Set([false]))
})
