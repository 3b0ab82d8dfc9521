/** "The deploy that switches" of docs/guides/replacing.md, as printed, beside replicas that still use the old lock. */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createElection, type Leadership } from '../../src/index.ts'
import { FaultProxy } from './proxy.ts'
import type { BackendOf } from './recipes.ts'

export type Recipe<Key> = (
  url: string,
  key: Key,
  leadership: Leadership,
  work: (held: Leadership) => Promise<void>,
) => Promise<void>

/** The lock as the application's old code uses it. */
export interface OldLock {
  tryTake(): Promise<boolean>
  release(): Promise<unknown>
}

interface Setup<Key> {
  readonly backendOf: BackendOf
  readonly recipe: Recipe<Key>
  url(): string
  keyOf(test: number): Key
  oldLock(key: Key): Promise<OldLock>
  /** Takes the lock away from the new replicas, and gives it to `old`. */
  steal(key: Key, old: OldLock): Promise<void>
}

const AFTER_A_ROLLBACK = { timeout: 90_000 }

export function testSwitch<Key>({ backendOf, recipe, url, keyOf, oldLock, steal }: Setup<Key>): void {
  let tests = 0

  async function newScene() {
    const [name, key] = [`relay-${++tests}`, keyOf(tests)]
    const working = new Set<string>()
    const overlaps: string[] = []
    async function workUntil(id: string, end: Promise<unknown>): Promise<void> {
      if (working.add(id).size > 1) overlaps.push([...working].join(' and '))
      await end
      working.delete(id)
    }
    function newReplica(id: string, database = url()) {
      const backend = backendOf({ database, leaseMs: 5000, onBackgroundFailure: () => undefined })
      const election = createElection({ name, backend, candidate: { id }, logger: false })
      const leading = election.lead((leadership) =>
        recipe(database, key, leadership, ({ lost }) => workUntil(id, lost)),
      )
      const stop = () => Promise.allSettled([election.close(), leading]).then(() => backend.close())
      onTestFinished(stop)
      return { election, stop }
    }
    async function oldReplica(id: string) {
      const [lock, stopping] = [await oldLock(key), new AbortController()]
      const stopped = new Promise((resolve) => stopping.signal.addEventListener('abort', resolve))
      async function run(): Promise<void> {
        while (!(await lock.tryTake())) {
          await sleep(10)
          if (stopping.signal.aborted) return
        }
        await workUntil(id, stopped)
        await lock.release()
      }
      const running = run()
      const stop = () => (stopping.abort(), running)
      onTestFinished(stop)
      return { stop }
    }
    const works = (id: string, patience = {}) => expect.poll(() => [...working], patience).toEqual([id])
    return { key, working, overlaps, newReplica, oldReplica, works }
  }

  describe('the deploy that switches', () => {
    it('has one worker at a time, also during a rollback', async () => {
      const { overlaps, newReplica, oldReplica, works } = await newScene()
      const first = await oldReplica('old-1')
      await works('old-1')
      const impatient = newReplica('new-1')
      await expect.poll(() => impatient.election.isLeader).toBe(true)
      const second = newReplica('new-2')
      await impatient.stop()
      await expect.poll(() => second.election.isLeader).toBe(true)
      await sleep(600)
      await first.stop()
      await works('new-2')

      await oldReplica('old-2')
      await sleep(600)
      await second.stop()
      await works('old-2', AFTER_A_ROLLBACK)
      expect(overlaps).toEqual([])
    })

    it('replaces a leader that is cut off, although its old lock has not ended', async () => {
      const { overlaps, newReplica, oldReplica, works } = await newScene()
      const { host } = new URL(url())
      const proxy = await FaultProxy.to(host)
      newReplica('new-1', url().replace(host, proxy.address))
      onTestFinished(() => proxy.close())
      await works('new-1')
      newReplica('new-2')
      await oldReplica('old-1')
      proxy.blackHole()
      await works('new-2')
      expect(overlaps).toEqual([])
    })

    it('stops a leader that has lost the old lock, and lets it work again once that is free', async () => {
      const { key, working, newReplica, works } = await newScene()
      const { election } = newReplica('new-1')
      await works('new-1')
      const old = await oldLock(key)
      await steal(key, old)
      await expect.poll(() => working.size).toBe(0)
      await expect.poll(() => election.isLeader).toBe(true)
      await sleep(600)
      expect(working.size).toBe(0)
      await old.release()
      await works('new-1')
    })
  })
}
