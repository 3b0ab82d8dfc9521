import { expect, it, onTestFinished } from 'vitest'
import { memoryCapabilities } from '../../backends/memory/driver.ts'
import { createElection } from '../../election/election.ts'
import type { ElectionOptions } from '../../election/options.ts'
import type { DeadNeighbour, Neighbours, SessionNote } from '../../seams/neighbours.ts'
import { defineStore } from '../define-store.ts'
import type { StoreDriver } from './store-driver.ts'

class FakeNeighbours implements Neighbours {
  readonly notes = new Map<object, SessionNote>()
  readonly dead = new Set<DeadNeighbour>()
  readonly watchers = new Set<(neighbour: DeadNeighbour) => void>()
  looks = 0

  openSlot() {
    const slot = {
      write: (note: SessionNote) => void this.notes.set(slot, note),
      withdraw: () => void this.notes.delete(slot),
    }
    return slot
  }

  findDead() {
    this.looks++
    return Promise.resolve([...this.dead])
  }

  watch(died: (neighbour: DeadNeighbour) => void) {
    this.watchers.add(died)
    return () => void this.watchers.delete(died)
  }

  dies(session: string, more: Partial<SessionNote> = {}): void {
    const note = { scope: 'ours', candidateId: 'other', leaseMs: 1000, ticket: { session }, ...more }
    const neighbour: DeadNeighbour = { note, forget: () => void this.dead.delete(neighbour) }
    this.dead.add(neighbour)
    for (const died of this.watchers) died(neighbour)
  }
}

/** A store in which every candidate wins, and which lists the requests that it gets. */
function scene(release: StoreDriver['releaseSession'] = () => Promise.resolve('released')) {
  const neighbours = new FakeNeighbours()
  const requests: string[] = []
  const driver: StoreDriver = {
    capabilities: memoryCapabilities,
    scope: () => Promise.resolve('ours'),
    observe: () => ({ close: () => undefined }),
    releaseSession: (ticket, o) => (requests.push(`release ${ticket.session}`), release(ticket, o)),
    open: () => {
      requests.push('open')
      return Promise.resolve({
        scope: 'ours',
        grantedMs: 600_000,
        acquire: ({ election }) => (requests.push(`acquire ${election}`), Promise.resolve(1n)),
        release: () => Promise.resolve('released'),
        ticket: (held) => ({ session: held.join() }),
        close: () => Promise.resolve(),
      })
    },
  }
  const timing = { leaseMs: 600_000, maxClockDrift: 0.001, tickMs: 1 }
  const backend = defineStore(() => driver, { timing, neighbours, defaultCandidateId: 'me' })
  onTestFinished(() => backend.close())
  const lead = async (name: string, options: Partial<ElectionOptions> = { releaseOnExit: true }) => {
    const election = createElection({ name, backend, ...options })
    await election.campaign()
    return election
  }
  return { backend, neighbours, requests, lead }
}

it('neither leaves a note nor looks for neighbours without releaseOnExit', async () => {
  const { neighbours, lead } = scene()
  await lead('a', {})
  expect([neighbours.notes.size, neighbours.looks, neighbours.watchers.size]).toEqual([0, 0, 0])
})

it('leaves a note only while every election of the session has releaseOnExit', async () => {
  const { neighbours, lead } = scene()
  const first = await lead('a')
  expect(neighbours.notes.size).toBe(1)
  const kept = await lead('b', {})
  expect(neighbours.notes.size).toBe(0)
  const third = await lead('c')
  expect(neighbours.notes.size).toBe(0)
  await kept.close()
  expect(neighbours.notes.size).toBe(1)
  await Promise.all([first.close(), third.close()])
  expect([neighbours.notes.size, neighbours.watchers.size]).toEqual([0, 0])
})

it('keeps the ticket in its note up to date', async () => {
  const { neighbours, lead } = scene()
  await Promise.all([lead('a'), lead('b')])
  const note = { scope: 'ours', candidateId: 'me', leaseMs: 600_000, ticket: { session: 'a,b' } }
  await expect.poll(() => [...neighbours.notes.values()]).toEqual([note])
})

it('releases a dead predecessor before it opens a session, and other dead neighbours before it campaigns', async () => {
  const { neighbours, requests, lead } = scene()
  neighbours.dies('neighbour')
  neighbours.dies('predecessor', { candidateId: 'me' })
  await lead('a')
  neighbours.dies('later')
  expect(requests).toEqual(['release predecessor', 'open', 'release neighbour', 'acquire a', 'release later'])
  await expect.poll(() => neighbours.dead.size).toBe(0)
})

it('leaves the sessions of another store alone', async () => {
  const { neighbours, requests, lead } = scene()
  neighbours.dies('same id', { scope: 'theirs', candidateId: 'me' })
  await lead('a')
  neighbours.dies('later', { scope: 'theirs' })
  expect([requests, neighbours.dead.size]).toEqual([['open', 'acquire a'], 2])
})

it('campaigns although a release fails, and keeps that note for others', async () => {
  const { neighbours, lead } = scene(() => Promise.reject(new Error('forbidden')))
  neighbours.dies('predecessor', { candidateId: 'me' })
  expect((await lead('a')).isLeader).toBe(true)
  expect(neighbours.dead.size).toBe(1)
})

it('cancels a release that hangs when the backend closes', async () => {
  const signals: (AbortSignal | undefined)[] = []
  const { backend, neighbours, lead } = scene((_, { signal }) => new Promise(() => signals.push(signal)))
  await lead('a')
  neighbours.dies('neighbour')
  await backend.close()
  expect(signals.map((signal) => signal?.aborted)).toEqual([true])
})
