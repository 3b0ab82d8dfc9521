import { describe, expect, it, vi } from 'vitest'
import { createMandate } from '../../app/create-mandate.ts'
import type { LeaseRecord } from '../../lease/record.ts'
import { advanceUntil, manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { defineRecordStore } from './define-record-store.ts'
import { Sightings } from './sightings.ts'
import type { RecordStore } from './stored-records.ts'

const LEASE_MS = 9000

function world() {
  const clock = manualClock()
  const texts = new Map<string, string>()
  const store: RecordStore = {
    scope: 'map',
    read: async (name) => (texts.has(name) ? { text: texts.get(name)!, version: texts.get(name)! } : null),
    write: async (name, text, expected) =>
      (texts.get(name) ?? null) === expected ? (texts.set(name, text), text) : null,
  }
  const random = seededRandom(1)
  const start = () => {
    const own = clock.sibling()
    const backend = defineRecordStore(store, { clock: own, random, leaseMs: LEASE_MS, logger: false })
    return { shop: createMandate({ name: 'shop', backend, logger: false }), crash: () => own.kill() }
  }
  const run = async <T>(promise: Promise<T>): Promise<T> => {
    const settled = vi.fn<() => void>()
    promise.then(settled, settled)
    await advanceUntil(clock, () => settled.mock.calls.length > 0, 600_000)
    return promise
  }
  const [holder, { shop }] = [start(), start()]
  /** Makes up to ten short waits, and resolves with the time until the first one succeeded. */
  const waitRepeatedly = async (pauseMs: number): Promise<number> => {
    const startMs = clock.trueMs()
    for (let calls = 0; calls < 10; calls++) {
      const call = shop.lock('import', () => clock.trueMs() - startMs, { waitMs: 5000 })
      const afterMs = await run(call.catch(() => undefined))
      if (afterMs !== undefined) return afterMs
      await clock.advanceAsync(pauseMs)
    }
    return Infinity
  }
  return { clock, holder, shop, run, waitRepeatedly }
}

describe('calls that each wait for less than a lease', () => {
  it.each([500, 60_000])(
    "get a crashed holder's lock after a lease, with pauses of %i ms",
    async (pauseMs) => {
      const { holder, run, waitRepeatedly } = world()
      await run(holder.shop.acquireLock('import'))
      holder.crash()
      const afterMs = await waitRepeatedly(pauseMs)
      expect(afterMs).toBeGreaterThan(LEASE_MS)
      expect(afterMs).toBeLessThan(LEASE_MS + pauseMs + 1000)
    },
  )

  it('get it too if their process has had its turn, and first waits for the next round', async () => {
    const { clock, holder, shop, run, waitRepeatedly } = world()
    const own = await run(shop.acquireLock('import'))
    await clock.advanceAsync(3 * LEASE_MS)
    await run(own.release())
    await run(holder.shop.acquireLock('import'))
    holder.crash()
    expect(await waitRepeatedly(500)).toBeLessThan(2 * LEASE_MS)
  })

  it.each([500, 60_000])('never get the lock of a live holder, with pauses of %i ms', async (pauseMs) => {
    const { holder, run, waitRepeatedly } = world()
    const lock = await run(holder.shop.acquireLock('import'))
    expect(await waitRepeatedly(pauseMs)).toBe(Infinity)
    expect(lock.isValid()).toBe(true)
  })
})

describe('a short wait', () => {
  it("hears of the holder while a tryLock() of its process waits for that holder's renewal", async () => {
    const { holder, shop, run } = world()
    await run(holder.shop.acquireLock('import'))
    const calls = [shop.tryLock('import', () => 1), shop.lock('import', () => 1, { waitMs: 200 })]
    expect(await run(Promise.allSettled(calls))).toMatchObject([
      { value: { ran: false } },
      { reason: { code: 'TIMEOUT' } },
    ])
  })

  it('does not blame lost data if its process is only waiting for the next round', async () => {
    const { clock, shop, run } = world()
    const own = await run(shop.acquireLock('import'))
    await clock.advanceAsync(3 * LEASE_MS)
    await run(own.release())
    await expect(run(shop.lock('import', () => 1, { waitMs: 200 }))).rejects.toThrow(/in rounds/)
  })
})

describe('the memory of sightings', () => {
  const terms = { incarnation: '1', leaseMs: 1, transitions: 1, exclusivity: 'time', metadata: {} } as const
  const heldBy = (holder: string) => {
    const record: LeaseRecord = { ...terms, holder }
    return { record, version: null, token: 1n }
  }

  it('tells two deleted records apart, although neither has a version', () => {
    const sightings = new Sightings()
    sightings.note('job', heldBy('a'), 0)
    expect(sightings.note('job', heldBy('a'), 1).sinceMs).toBe(0)
    expect(sightings.note('job', heldBy('b'), 2).sinceMs).toBe(2)
  })

  it('forgets the records that were seen longest ago', () => {
    const sightings = new Sightings()
    sightings.note('rare', heldBy('a'), 0)
    for (let index = 0; index < 5000; index++)
      for (const name of ['frequent', `other-${index}`]) sightings.note(name, heldBy('a'), index)
    expect(['rare', 'frequent'].map((name) => sightings.note(name, heldBy('a'), 9999).sinceMs)).toEqual([
      9999, 0,
    ])
  })
})
