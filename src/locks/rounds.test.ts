/** Locks on a store that gives an election to the first bidder, and keeps every name. */
import { describe, expect, it } from 'vitest'
import { memory } from '../backends/memory.ts'
import type { Backend, ObserveEvents, Session } from '../contract/backend.ts'
import { HELD_BACK_KEY } from '../lock-contract/stored-names.ts'
import { electionSettings } from '../election/options.ts'
import { defineRecordStore } from '../runtime/record-store/define-record-store.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { seededRandom } from '../testing/seeded-random.ts'
import { pause } from '../waiting/pause.ts'
import { Locks } from './locks.ts'
import { NAMES_MAX } from './name-limit.ts'
import { Rounds } from './rounds.ts'

/** A record store with a watch, or one that is polled every 100 ms. */
function recordWorld(isWatched: boolean) {
  const clock = manualClock()
  const random = seededRandom(1)
  const records = new Map<string, { text: string; version: number }>()
  const watchers = new Set<(name: string) => void>()
  const connect = (candidateId: string, oneWayMs = 1): Backend => {
    const atStore = async <T>(apply: () => T): Promise<T> => {
      await pause(clock, oneWayMs)
      const answer = apply()
      await pause(clock, oneWayMs)
      return answer
    }
    const watch = (election: string, changed: () => void, { signal }: { signal: AbortSignal }) => {
      const watcher = (name: string): void => void (name === election && clock.setTimer(oneWayMs, changed))
      watchers.add(watcher)
      return new Promise((end) => signal.addEventListener('abort', () => end(watchers.delete(watcher))))
    }
    const write = (name: string, text: string, expected: number | null) => {
      if ((records.get(name)?.version ?? null) !== expected) return null
      const version = (expected ?? 0) + 1
      records.set(name, { text, version })
      for (const watcher of watchers) watcher(name)
      return version
    }
    return defineRecordStore<number>(
      {
        scope: 'test',
        read: (name) => atStore(() => records.get(name) ?? null),
        write: (name, text, expected) => atStore(() => write(name, text, expected)),
        ...(isWatched && { watch }),
      },
      { clock, random, candidateId, ...(!isWatched && { pollMs: 100 }) },
    )
  }
  const locksOn = (backend: Backend): Locks => new Locks({ name: 'shop', backend, logger: false })
  return { clock, records, connect, locksOn }
}

describe.each([
  ['with a watch', true],
  ['that is polled', false],
])('on a store %s', (_, isWatched) => {
  it.each([1, 3])('a distant process gets its share of a lock that %i near ones keep busy', async (near) => {
    const { clock, connect, locksOn } = recordWorld(isWatched)
    const counts = [30, ...Array<number>(near).fill(1)].map((oneWayMs, index) => {
      const { lock } = locksOn(connect(`p${index}`, oneWayMs))
      const count = { holds: 0 }
      const keepTaking = async (): Promise<never> => {
        for (;;) await lock('x', () => (count.holds++, pause(clock, 50)))
      }
      void Promise.all([keepTaking(), keepTaking()])
      return count
    })
    await clock.advanceAsync(20_000)
    const holds = counts.map((count) => count.holds)
    expect(Math.min(...holds)).toBeGreaterThan((isWatched ? 0.7 : 0.5) * Math.max(...holds))
  })
})

it('a process without rivals loses at most a quarter of its time to gaps', async () => {
  const { clock, connect, locksOn } = recordWorld(true)
  const { lock } = locksOn(connect('a'))
  let holds = 0
  void (async () => {
    for (;;) await lock('x', () => (holds++, pause(clock, 94)))
  })()
  await clock.advanceAsync(10_000)
  expect(holds).toBeGreaterThan(75)
})

it.each([
  ['a holder ends', {}, false],
  ['a winner that is held back does not end', { [HELD_BACK_KEY]: '' }, true],
])('%s a single attempt that waits for the next round', async (_, metadata, mayBid) => {
  const { clock, connect } = recordWorld(true)
  const rounds = new Rounds(electionSettings({ name: 'shop', backend: connect('a') }))
  const observe = (_election: string, events: ObserveEvents) => {
    events.vacant()
    events.led({ id: 'b', token: 1n, metadata })
    return { close: () => undefined }
  }
  const next = rounds.awaitNext('x', { observe } as unknown as Session, { isSingleAttempt: true })
  await clock.advanceAsync(rounds.gapMs)
  expect(await next).toBe(mayBid)
})

it('a store that keeps every name refuses further ones, whichever process has used the others', async () => {
  const { clock, records, connect, locksOn } = recordWorld(true)
  const backend = connect('a')
  const [a, twin, b] = [locksOn(backend), locksOn(backend), locksOn(connect('b'))]
  const outcomes = async (...calls: Promise<unknown>[]): Promise<unknown[]> => {
    const all = Promise.all(calls.map((call) => call.catch((error: { code: string }) => error.code)))
    await clock.advanceAsync(1000)
    return all
  }
  const others = Array.from({ length: NAMES_MAX - 2 }, (_, index) => String(index).padStart(12, '0'))
  records.set('shop.lock.names.memo', { text: others.join(' '), version: 1 })
  expect(
    await outcomes(
      a.lock('x', () => 1),
      twin.lock('y', () => 2),
    ),
  ).toEqual([1, 2])
  const stored = records.size
  expect(
    await outcomes(
      b.lock('z', () => 3),
      b.lock('x', () => 4),
    ),
  ).toEqual(['LIMIT_EXCEEDED', 4])
  expect(records.size).toBe(stored)
})

it('a backend that prefers the best rank refuses locks', async () => {
  const backend = memory()
  Object.assign(backend, { capabilities: { ...backend.capabilities, order: 'rank' } })
  const call = new Locks({ name: 'shop', backend }).lock('x', () => 1)
  await expect(call).rejects.toMatchObject({ code: 'UNSUPPORTED', details: { feature: 'lock' } })
})
