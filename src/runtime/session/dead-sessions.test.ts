import { expect, it, onTestFinished } from 'vitest'
import { memoryCapabilities } from '../../backends/memory/driver.ts'
import { createElection } from '../../election/election.ts'
import type { ElectionOptions } from '../../election/options.ts'
import type { DeadNeighbour, Neighbours, SessionNote } from '../../seams/neighbours.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { defineStore } from '../define-store.ts'
import type { SessionDriver, StoreDriver } from './store-driver.ts'

class FakeNeighbours implements Neighbours {
  readonly notes = new Map<object, SessionNote>()
  readonly dead = new Set<DeadNeighbour>()
  readonly watchers = new Set<(neighbour: DeadNeighbour) => void>()
  looks = 0
  writes = 0

  openSlot() {
    const slot = {
      write: (note: SessionNote) => void (this.writes++, this.notes.set(slot, note)),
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

const grantingSession: SessionDriver = {
  scope: 'ours',
  grantedMs: 600_000,
  acquire: () => Promise.resolve(1n),
  release: () => Promise.resolve('released'),
  close: () => Promise.resolve(),
}

/** A store in which every candidate wins, and which lists the requests that it gets. */
function scene(
  release: StoreDriver['releaseSession'] = () => Promise.resolve('released'),
  replaced: Partial<StoreDriver> = {},
) {
  const clock = manualClock()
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
        ...grantingSession,
        acquire: ({ election }) => (requests.push(`acquire ${election}`), Promise.resolve(1n)),
        ticket: (held) => ({ session: held.join() }),
      })
    },
    ...replaced,
  }
  const timing = { leaseMs: 600_000, maxClockDrift: 0.001, tickMs: 1 }
  const backend = defineStore(() => driver, { clock, timing, neighbours, defaultCandidateId: 'me' })
  onTestFinished(() => backend.close())
  const lead = async (name: string, options: Partial<ElectionOptions> = { releaseOnExit: true }) => {
    const election = createElection({ name, backend, ...options })
    await election.campaign()
    return election
  }
  return { backend, clock, neighbours, requests, lead }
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

it('closes a session that has never watched its neighbours', async () => {
  let closed = 0
  const open = () => Promise.resolve({ ...grantingSession, close: async () => void closed++ })
  const { backend, lead } = scene(undefined, { open })
  await lead('a', {})
  await backend.close()
  expect(closed).toBe(1)
})

it('leaves no note for a session without a ticket', async () => {
  const open: StoreDriver['open'] = () => Promise.resolve(grantingSession)
  const { neighbours, lead } = scene(undefined, { open })
  await lead('a')
  expect(neighbours.notes.size).toBe(0)
})

it('keeps the ticket in its note up to date, with one write for a single win and two for a burst', async () => {
  const { clock, neighbours, lead } = scene()
  const writes = []
  await lead('a')
  for (const names of [['b'], ['c', 'd', 'e', 'f']]) {
    await clock.advanceAsync(0)
    neighbours.writes = 0
    for (const name of names) await lead(name)
    await clock.advanceAsync(0)
    writes.push(neighbours.writes)
  }
  const note = { scope: 'ours', candidateId: 'me', leaseMs: 600_000, ticket: { session: 'a,b,c,d,e,f' } }
  expect([writes, [...neighbours.notes.values()]]).toEqual([[1, 2], [note]])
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

it('campaigns after 3 s if the store does not say whether a dead predecessor belongs to it', async () => {
  let signal: AbortSignal | undefined
  const { clock, neighbours, requests, lead } = scene(undefined, {
    scope: (o) => new Promise(() => (signal = o.signal)),
  })
  neighbours.dies('predecessor', { candidateId: 'me' })
  void lead('a')
  await clock.advanceAsync(2999)
  expect(requests).toEqual([])
  await clock.advanceAsync(2)
  expect([signal?.aborted, requests]).toEqual([true, ['open', 'release predecessor', 'acquire a']])
})

it('does not ask for the scope if no predecessor has died', async () => {
  let asked = 0
  await scene(undefined, { scope: () => (asked++, Promise.resolve('ours')) }).lead('a')
  expect(asked).toBe(0)
})

it('lets a campaign be cancelled while the release of a neighbour hangs', async () => {
  const { backend, clock, neighbours } = scene(() => new Promise(() => undefined))
  neighbours.dies('neighbour')
  const stop = new AbortController()
  const campaign = createElection({ name: 'a', backend, releaseOnExit: true }).campaign({
    signal: stop.signal,
  })
  await clock.advanceAsync(10)
  stop.abort()
  await expect(campaign).rejects.toMatchObject({ code: 'CANCELLED' })
})

it('cancels a release that hangs when the backend closes', async () => {
  const signals: (AbortSignal | undefined)[] = []
  const { backend, neighbours, lead } = scene((_, { signal }) => new Promise(() => signals.push(signal)))
  await lead('a')
  neighbours.dies('neighbour')
  await backend.close()
  expect(signals.map((signal) => signal?.aborted)).toEqual([true])
})
