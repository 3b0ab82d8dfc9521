/** Tests which queries follow the keys of several elections, depending on what the ACL token permits. */
import { expect, it } from 'vitest'
import type { ConsulApi } from '../../clients/consul/api.ts'
import { lockElectionName } from '../../lock-contract/stored-names.ts'
import { MandateError } from '../../errors.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { pause } from '../../waiting/pause.ts'
import { KeyWatches } from './key-watches.ts'

const denied = new MandateError('FORBIDDEN', 'lacks policy = "list"', { reason: 'denied' })

function stage(mayList: boolean) {
  const clock = manualClock()
  const asked: string[] = []
  const reports: string[] = []
  const api = {
    getKey: () => Promise.resolve(undefined),
    watchKeys: ({ key, recurse, after }: { key: string; recurse: boolean; after: bigint }) => {
      if (after === 0n) asked.push(key)
      if (recurse && !mayList) return Promise.reject(denied)
      return after === 0n ? Promise.resolve({ entries: [], index: 1n }) : new Promise(() => undefined)
    },
  } as unknown as ConsulApi
  const env = {
    clock,
    random: seededRandom(1),
    report: ({ error }: { readonly error: unknown }) => void reports.push(String(error)),
  }
  const watches = new KeyWatches({ api, env, root: 'p/', waitMs: 1000 })
  const seen: string[] = []
  const follow = (count: number): void => {
    for (let index = seen.length; index < count; index++) {
      const name = `p/${index}`
      const on = {
        state: () => void seen.push(name),
        failed: (error: unknown) => void seen.push(String(error)),
      }
      watches.follow(name, on, { isFresh: false })
    }
  }
  return { api, clock, asked, reports, seen, follow, watches }
}

it('follows more than four keys with a single query', async () => {
  const { clock, asked, seen, follow, watches } = stage(true)
  follow(6)
  await clock.advanceAsync(1)
  expect(asked).toEqual(['p/'])
  expect(new Set(seen).size).toBe(6)
  watches.close()
})

it('uses one query per key if the token may not list them, and reports the missing rule', async () => {
  const { clock, asked, reports, seen, follow, watches } = stage(false)
  follow(6)
  await clock.advanceAsync(1)
  expect(asked).toEqual(['p/', 'p/0', 'p/1', 'p/2', 'p/3', 'p/4', 'p/5'])
  expect(new Set(seen).size).toBe(6)
  expect(reports).toEqual([expect.stringContaining('policy = "list"')])
  const many = (): void => {
    for (let index = 6; index < 20; index++)
      watches.follow(`p/${index}`, { state: () => undefined, failed: () => undefined }, { isFresh: false })
  }
  expect(many).toThrow(expect.objectContaining({ code: 'LIMIT_EXCEEDED' }))
  watches.close()
})

it('has room for elections, although locks have used up theirs', () => {
  const { api, clock } = stage(true)
  const env = { clock, random: seededRandom(1), report: () => undefined }
  const watches = new KeyWatches({ api, env, root: '', waitMs: 1000 })
  const on = { state: () => undefined, failed: () => undefined }
  const follow = (name: string) => watches.follow(`${name}/.lock`, on, { isFresh: false })
  for (let index = 0; index < 12; index++) follow(lockElectionName('shop', String(index)))
  expect(() => follow(lockElectionName('shop', 'more'))).toThrow(/13 locks/)
  expect(() => follow('billing')).not.toThrow()
  watches.close()
})

it('gives each new follower a read that began after it, even if followers arrive faster than reads finish', async () => {
  const clock = manualClock()
  const api = {
    watchKeys: async ({ after }: { after: bigint }, { signal }: { signal: AbortSignal }) => {
      await pause(clock, after === 0n ? 80 : 60_000, signal)
      return { entries: [], index: 1n }
    },
  } as unknown as ConsulApi
  const env = { clock, random: seededRandom(1), report: () => undefined }
  const watches = new KeyWatches({ api, env, root: 'p/', waitMs: 1000 })
  const waits = new Map<number, number>()
  for (let count = 0; count < 40; count++) {
    const sinceMs = clock.monotonicMs()
    const state = (): void => void waits.set(count, waits.get(count) ?? clock.monotonicMs() - sinceMs)
    watches.follow('p/job', { state, failed: () => undefined }, { isFresh: true })
    await clock.advanceAsync(50)
  }
  await clock.advanceAsync(200)
  expect(waits.size).toBe(40)
  expect(Math.min(...waits.values())).toBeGreaterThanOrEqual(80)
  expect(Math.max(...waits.values())).toBeLessThanOrEqual(160)
  watches.close()
})

it('reports once that the reads of a key keep failing', async () => {
  const { api, clock, reports, follow, watches } = stage(true)
  api.watchKeys = () => Promise.reject(new MandateError('BACKEND_UNAVAILABLE', 'HTTP 429', {}))
  follow(1)
  await clock.advanceAsync(3000)
  expect(reports).toEqual([])
  await clock.advanceAsync(60_000)
  expect(reports).toEqual([expect.stringContaining('HTTP 429')])
  watches.close()
})

it('starts over if the index has gone backwards, so that a leader misses no change after a restore', async () => {
  const { api, clock, follow, watches } = stage(true)
  const indexes = [100n, 40n, 40n]
  const waitedFor: bigint[] = []
  api.watchKeys = ({ after }) => {
    waitedFor.push(after)
    const index = indexes.shift()
    return index === undefined ? new Promise(() => undefined) : Promise.resolve({ entries: [], index })
  }
  follow(1)
  await clock.advanceAsync(1)
  expect(waitedFor).toEqual([0n, 100n, 0n, 40n])
  watches.close()
})
