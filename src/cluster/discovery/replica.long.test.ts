import { describe, expect, it } from 'vitest'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import type { Random } from '../../seams/random.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { Replica } from './replica.ts'
import type { ReplicaOptions, SavedReplica } from './replica-options.ts'
import type { Answer, ClusterPlan, View } from '../wire/discovery-messages.ts'
import { learnVoters } from './voter-replicas.ts'

const leaseMaxMs = 1000
const bounds = { maxClockDrift: 0.001, tickMs: 1 }

const diskFull = new Error('the disk is full')

/** A spare asks only the addresses of its look-up. */
const votersAskedBy = ({ shown: { plan, voters = [] } }: Replica): readonly string[] =>
  plan === null ? [] : voters.map(({ address }) => address)

interface Process {
  readonly address: string
  readonly replica: Replica
  saved: SavedReplica | null
}

/** Replicas that see each other, unless a test says otherwise. */
class World {
  readonly clock = manualClock()
  readonly random = seededRandom(1)
  readonly processes = new Map<string, Process>()
  readonly silent = new Set<string>()
  /** The replicas whose disks are full. */
  readonly full = new Set<string>()
  /** The replicas that the Raft leader cannot let in. */
  readonly blocked = new Set<string>()
  /** Each of them ends a look of the driver early. */
  thrownErrors = 0

  start(id: string, options: Partial<ReplicaOptions> = {}, address = `${id}:1`): Replica {
    const told = { saved: options.saved ?? null }
    const replica = new Replica({
      id,
      cluster: 'billing',
      expect: 3,
      hasDisk: false,
      leaseMaxMs,
      bounds,
      isManual: false,
      saved: null,
      clock: this.clock,
      random: this.random,
      ...options,
      save: (saved) => {
        if (this.full.has(id)) throw diskFull
        told.saved = saved
      },
    })
    this.processes.set(id, Object.assign(told, { address, replica }))
    return replica
  }

  answerOf(address: string, from?: Replica): Answer {
    if (this.silent.has(address)) return { is: 'silent', reason: 'no answer' }
    const replica = [...this.processes.values()].find((each) => each.address === address)?.replica
    if (replica === undefined) return { is: 'refused' }
    const proposal = from?.proposal
    if (proposal) this.#despiteFullDisk(() => replica.offered(proposal))
    return { is: 'replica', replica: replica.shown }
  }

  /** What `replica` sees at these addresses, and at those of the voters that it knows. */
  viewOf(replica: Replica, named: readonly string[]): View {
    const known = votersAskedBy(replica)
    return new Map([...named, ...known].map((address) => [address, this.answerOf(address, replica)]))
  }

  /** Each replica looks at all addresses that are named, once in 250 ms. */
  run(ms: number, named = [...this.processes.values()].map(({ address }) => address)): void {
    for (let passed = 0; passed < ms; passed += 250) {
      for (const { replica } of this.processes.values()) {
        this.#despiteFullDisk(() => replica.saw(this.viewOf(replica, named), new Set(named)))
        if (replica.isLeaving) replica.leave()
      }
      this.#letIn()
      this.clock.advance(250)
    }
  }

  #despiteFullDisk(act: () => void): void {
    try {
      act()
    } catch (error) {
      if (error !== diskFull) throw error
      this.thrownErrors += 1
    }
  }

  /** As Raft does: with a majority of the voters. */
  #letIn(): void {
    for (const [id, { replica }] of this.processes) {
      if (this.blocked.has(id)) continue
      const { cluster, voter, isMember } = replica
      const members = [...this.processes.values()].filter(
        (each) => each.replica.isMember && each.replica.cluster?.id === cluster?.id,
      )
      if (voter !== null && !isMember && members.length >= 2 && replica.shown.voter) replica.wasLetIn()
    }
  }

  /** Stops a replica that announces it. */
  stop(id: string): void {
    const stopped = this.processes.get(id)?.replica.shown.storageId ?? ''
    this.processes.delete(id)
    for (const { replica } of this.processes.values()) replica.stopped(stopped)
  }

  voters(): Readonly<Record<string, string | null>> {
    return Object.fromEntries([...this.processes].map(([id, { replica }]) => [id, replica.voter]))
  }

  clusters(): readonly (string | undefined)[] {
    return [...this.processes.values()].map(({ replica }) =>
      replica.isMember ? replica.cluster?.id : undefined,
    )
  }
}

describe('Replica', () => {
  /** The three voters have stopped, and three spares are left. */
  function withoutVoters(hasDisk: boolean) {
    const world = new World()
    for (const id of 'abc') world.start(id, { hasDisk })
    world.run(3000)
    for (const id of 'def') world.start(id, { hasDisk })
    world.run(1000)
    const stopped = [...world.processes].slice(0, 3)
    for (const [id] of stopped) world.processes.delete(id)
    const restart = (): void => {
      for (const [id, { saved }] of stopped) world.start(id, { hasDisk, saved })
    }
    return { world, restart, first: stopped[0]?.[1].replica.cluster?.id }
  }

  it('tokens rise in a cluster of spares, although the clock of a founder was ahead', () => {
    const world = new World()
    const ahead = world.start('a', {
      clock: { ...world.clock, wallMs: () => world.clock.wallMs() + 300_000 },
    })
    for (const id of 'bc') world.start(id)
    world.run(3000)
    const [spare] = ['d', 'e', 'f'].map((id) => world.start(id))
    world.run(1000)
    for (const id of 'abc') world.processes.delete(id)
    world.run(3000)
    expect(spare?.cluster?.tokenFloor).toBeGreaterThan(ahead.cluster!.tokenFloor + 1_000_000)
  })

  it('writes the voters again after a write in the background has failed', async () => {
    const world = new World()
    for (const id of 'abc') world.start(id, { saveLater: () => Promise.reject(diskFull) })
    world.run(3000)
    world.start('d')
    world.stop('c')
    world.run(2000)
    const written = () => world.processes.get('a')?.saved?.voters?.map(({ id }) => id)
    expect(written()).toContain('c')
    await Promise.resolve()
    world.run(250)
    expect(written()).toContain('d')
  })

  it('spares wait for voters with folders, until the user founds a cluster', () => {
    const { world } = withoutVoters(true)
    world.run(60_000)
    expect(world.clusters()).toEqual([undefined, undefined, undefined])
    for (const { replica } of world.processes.values()) expect(replica.shown.waits).toContain('bootstrap')
    world.processes.get('d')?.replica.found()
    world.run(3000)
    expect(world.clusters()).not.toContain(undefined)
  })

  it('spares found a cluster after the user has given up the voters', () => {
    const { world } = withoutVoters(true)
    world.run(1000)
    for (const { replica } of world.processes.values()) replica.recover()
    world.run(3000)
    expect(world.clusters()).not.toContain(undefined)
  })

  it('a spare that cannot write leaves a vote to the next one', () => {
    const world = new World()
    for (const id of 'abc') world.start(id)
    world.run(3000)
    for (const id of 'de') {
      world.start(id)
      world.clock.advance(10)
    }
    world.full.add('d')
    world.stop('c')
    world.run(2000)
    expect(world.voters()).toMatchObject({ d: null, e: 'c' })
    expect(world.thrownErrors).toBe(1)
    world.full.clear()
    world.stop('b')
    world.run(1000)
    expect(world.voters()).toMatchObject({ d: 'b', e: 'c' })
  })

  it.each([{ expect: 5 }, { cluster: 'biling' }])(
    'a replica with %j keeps no spare from a vote',
    (options) => {
      const world = new World()
      for (const id of 'abc') world.start(id)
      world.run(3000)
      world.start('d')
      world.clock.advance(10)
      world.start('stray', options)
      world.stop('c')
      world.run(1000)
      expect(world.voters()).toMatchObject({ d: 'c', stray: null })
    },
  )

  it.each([0, 120_000, -120_000])(
    'spares that are not let in take turns, with a clock that is %i ms off',
    (offMs) => {
      const world = new World()
      for (const id of 'abc') world.start(id)
      world.run(3000)
      let stepMs = 0
      const clock = { ...world.clock, wallMs: () => world.clock.wallMs() + stepMs }
      for (const id of 'def') {
        world.start(id, id === 'e' ? { clock } : {})
        world.blocked.add(id)
        world.clock.advance(10)
      }
      stepMs = offMs
      world.stop('c')
      const claims: string[] = []
      while (claims.length < 4) {
        world.run(1000)
        const claiming = [...world.processes].filter(([, { replica }]) => replica.voter === 'c')
        claims.push(claiming.map(([id]) => id).join())
        // As Raft does after ten seconds without a leader.
        for (const [, { replica }] of claiming) replica.wasReplaced()
      }
      expect(claims).toEqual(['d', 'e', 'f', 'd'])
      world.blocked.delete('e')
      world.run(1000)
      expect(world.processes.get('e')?.replica.isMember).toBe(true)
    },
  )

  it('spares that claim no vote delay the next spare by three seconds each', () => {
    const world = new World()
    for (const id of 'abc') world.start(id)
    world.run(3000)
    // Its look-up fails, or it is cut off from the voters.
    world.start('d').saw = () => undefined
    world.clock.advance(10)
    world.start('twin', { id: 'a' })
    for (const id of 'ef') {
      world.clock.advance(10)
      world.start(id)
    }
    world.stop('c')
    world.run(5500)
    expect(world.voters()).toMatchObject({ e: null, f: null })
    world.run(1000)
    expect(world.voters()).toMatchObject({ e: 'c', f: null })
    world.run(10_000)
    expect(world.voters()).toMatchObject({ d: null, twin: null, e: 'c', f: null })
  })

  it.each(['a', 'c'])('the others found a cluster without %s, which cannot write', (full) => {
    const world = new World()
    for (const id of 'abc') {
      world.start(id)
      world.clock.advance(10)
    }
    world.full.add(full)
    world.run(30_000)
    expect(world.processes.get('b')?.replica.shown.waits).toMatch(
      new RegExp(`^2 of 3 .* ${full} stops, or cannot write`),
    )
    world.start('d')
    world.run(3000)
    expect(world.voters()).toEqual({ a: 'a', b: 'b', c: 'c', d: 'd', [full]: null })
  })

  it('a spare that has restarted waits for the voters that another spare remembers', () => {
    const { world } = withoutVoters(true)
    for (const id of 'ef') world.start(id, { hasDisk: true })
    world.run(60_000)
    expect(world.clusters()).toEqual([undefined, undefined, undefined])
    expect(world.processes.get('e')?.replica.shown.waits).toContain('may come back with their folders')
  })

  it('a planned cluster does not begin if the voters of the earlier one are back', () => {
    const { world, restart, first } = withoutVoters(false)
    world.run(750)
    expect([...world.processes.values()].some(({ replica }) => replica.proposal !== null)).toBe(true)
    restart()
    world.run(3000)
    expect(world.clusters()).toEqual([undefined, undefined, undefined, first, first, first])
  })

  it('founds one cluster with the oldest, a lease after all have accepted; the others are its clients', () => {
    const world = new World()
    for (const id of ['d', 'c', 'b', 'a']) {
      world.start(id)
      world.clock.advance(10)
    }
    world.run(1000)
    expect(new Set(world.clusters())).toEqual(new Set([undefined]))
    world.run(1000)
    const [d, c, b, a] = world.clusters()
    expect([d, c, b, a]).toEqual([d, d, d, undefined])
    expect(d).toBeTypeOf('string')
    expect(world.processes.get('a')?.replica.cluster?.id).toBe(d)
  })

  it.each<[string, (world: World) => void, string]>([
    ['too few replicas run', () => undefined, '2 of 3 replicas run'],
    [
      'an address is silent',
      (world) => void world.silent.add(world.start('c') && 'c:1'),
      'c:1 does not answer',
    ],
    [
      'one expects another number',
      (world) => void world.start('c', { expect: 5 }),
      'start all with the same options',
    ],
    ['two have one id', (world) => void world.start('other', { id: 'a' }), "two replicas have the id 'a'"],
  ])('waits while %s, and says so', (_, prepare, reason) => {
    const world = new World()
    for (const id of ['a', 'b']) world.start(id)
    prepare(world)
    world.run(3000)
    expect(new Set(world.clusters())).toEqual(new Set([undefined]))
    expect(world.processes.get('b')?.replica.shown.waits).toContain(reason)
  })

  it('waits for a look-up that names it', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c', 'd']) world.start(id)
    world.run(3000, ['b:1', 'c:1', 'd:1'])
    expect(world.processes.get('a')?.replica.shown.waits).toBeNull()
    expect(world.clusters().filter((cluster) => cluster === undefined)).toHaveLength(1)
  })

  it('is founded by hand whatever is silent', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id, { isManual: true })
    world.silent.add('d:1')
    const named = ['a:1', 'b:1', 'c:1', 'd:1']
    world.run(3000, named)
    expect(world.processes.get('a')?.replica.shown.waits).toContain('d:1 does not answer')
    world.processes.get('a')?.replica.found()
    world.run(3000, named)
    expect(new Set(world.clusters()).size).toBe(1)
    expect(world.clusters()[0]).toBeTypeOf('string')
  })

  it('is not founded by hand once it has a plan, nor later', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) {
      world.start(id)
      world.clock.advance(10)
    }
    world.run(500)
    const a = world.processes.get('a')?.replica
    expect(a?.proposal).not.toBeNull()
    a?.found()
    world.run(3000)
    const [before] = world.clusters()
    for (const id of ['b', 'c']) world.processes.delete(id)
    for (const id of ['d', 'e']) world.start(id)
    world.silent.add('f:1')
    world.run(30_000, ['a:1', 'd:1', 'e:1', 'f:1'])
    expect(before).toBeTypeOf('string')
    expect(world.clusters()).toEqual([undefined, undefined, undefined])
    expect(a?.shown.waits).toContain('f:1 does not answer')
  })

  it('founds the next cluster above the tokens, and after the leases, of the one that was lost', () => {
    const world = new World()
    const lost = { highestToken: 2 ** 51, longestLeaseMs: 20_000 }
    for (const id of ['a', 'b', 'c'])
      world.start(id, { saved: { storageId: `${id} again`, plan: null, isMember: false, ...lost } })
    world.run(20_000)
    expect(world.clusters()[0]).toBeUndefined()
    world.run(1000)
    expect(world.processes.get('b')?.replica.cluster?.tokenFloor).toBe(lost.highestToken + 1)
  })

  it('takes over the vote of each replica that a rolling update stops, so the cluster goes on', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const [cluster] = world.clusters()
    for (const [old, next] of ['ad', 'be', 'cf', 'dg'].map(([old = '', next = '']) => [old, next] as const)) {
      world.start(next)
      world.run(1000)
      expect(world.processes.get(next)?.replica.voter).toBeNull()
      world.stop(old)
      world.run(1000)
    }
    expect(world.voters()).toEqual({ e: 'b', f: 'c', g: 'a' })
    expect(world.clusters()).toEqual([cluster, cluster, cluster])
  })

  it('takes over from a silent replica after 10 s, which leaves when it is back', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id, { hasDisk: true })
    world.run(3000)
    world.start('d')
    world.clock.advance(10)
    world.start('e')
    const silent = world.processes.get('c') as Process
    world.processes.delete('c')
    world.silent.add('c:1')
    const named = ['a:1', 'b:1', 'c:1', 'd:1', 'e:1']
    world.run(9000, named)
    expect(world.voters()).toMatchObject({ d: null, e: null })
    world.run(3000, named)
    expect(world.voters()).toMatchObject({ d: 'c', e: null })
    world.silent.clear()
    world.processes.set('c', silent)
    world.run(500)
    expect(world.voters()).toEqual({ a: 'a', b: 'b', c: null, d: 'c', e: null })
  })

  it('takes over no vote of a replica that another member sees', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const d = world.start('d')
    const view = new Map(['a', 'b', 'd'].map((id) => [`${id}:1`, world.answerOf(`${id}:1`)]))
    const [a, b] = ['a:1', 'b:1'].map((address) => view.get(address)) as [Answer, Answer]
    if (a.is !== 'replica' || b.is !== 'replica') throw new Error('they run')
    const vacant = [{ id: 'c', turn: 0 }]
    view.set('a:1', { is: 'replica', replica: { ...a.replica, vacant } })
    d.saw(view, new Set(view.keys()))
    expect(d.voter).toBeNull()
    view.set('b:1', { is: 'replica', replica: { ...b.replica, vacant } })
    d.saw(view, new Set(view.keys()))
    expect(d.voter).toBe('c')
  })

  /** A view of the spares d and e, and of the members in `missing`. These members report `voter` as vacant. */
  function viewWithVacancy(world: World, missing: string, voter: string): View {
    const answerOf = (id: string): Answer => {
      const answer = world.answerOf(`${id}:1`)
      if (answer.is !== 'replica' || !missing.includes(id)) return answer
      return { is: 'replica', replica: { ...answer.replica, vacant: [{ id: voter, turn: 0 }] } }
    }
    return new Map(`${missing}de`.split('').map((id) => [`${id}:1`, answerOf(id)]))
  }

  it.each([
    ['claims a vote that a majority of the members has missed for 3 s', 'ab', 'ab', 'c', 'c'],
    ['claims no vote on the word of a minority', 'a', 'a', 'c', null],
    ['waits anew for another vote', 'ab', 'ac', 'b', null],
  ])('the second spare %s', (_, first, second, voter, claimed) => {
    const world = new World()
    for (const id of 'abc') world.start(id)
    world.run(3000)
    world.start('d')
    world.clock.advance(10)
    const spare = world.start('e')
    spare.saw(viewWithVacancy(world, first, 'c'), new Set())
    world.clock.advance(3000)
    spare.saw(viewWithVacancy(world, second, voter), new Set())
    expect(spare.voter).toBe(claimed)
  })

  it('leaves a cluster that cannot have a majority again, and founds the next one', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const [before] = world.clusters()
    // Other replicas took their places, as in a rolling update.
    for (const id of ['b', 'c']) world.processes.delete(id)
    world.start('d', {}, 'b:1')
    world.start('e')
    world.run(9000)
    expect(world.clusters()).toEqual([before, undefined, undefined])
    world.run(6000)
    const [after, ...others] = world.clusters()
    expect(others).toEqual([after, after])
    expect([before, undefined]).not.toContain(after)
  })

  it('counts the time without a majority from the first look that misses it', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const [before] = world.clusters()
    // The process had no reason to look.
    world.clock.advance(60_000)
    for (const id of ['b', 'c']) world.processes.delete(id)
    world.run(10_000)
    expect(world.clusters()).toEqual([before])
    world.run(500)
    expect(world.clusters()).toEqual([undefined])
  })

  it('stays in a cluster whose other members may come back with their disks', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id, { hasDisk: true })
    world.run(3000)
    const [before] = world.clusters()
    const saved = world.processes.get('b')?.saved ?? null
    for (const id of ['b', 'c']) world.processes.delete(id)
    world.run(60_000)
    expect(world.clusters()).toEqual([before])
    world.start('b', { hasDisk: true, saved }, 'moved:1')
    world.run(1000)
    expect(world.clusters()).toEqual([before, before])
  })

  it('remembers which replicas took over votes, waits for them after a restart, and names them', () => {
    const world = new World()
    for (const id of ['a', 'b']) world.start(id)
    world.start('c', { hasDisk: true })
    world.run(3000)
    for (const [old, next] of [
      ['a', 'd'],
      ['b', 'e'],
    ] as const) {
      world.start(next)
      world.stop(old)
      world.run(1000)
    }
    expect(world.voters()).toEqual({ c: 'c', d: 'a', e: 'b' })
    const [cluster] = world.clusters()
    const saved = world.processes.get('c')?.saved ?? null
    world.processes.clear()
    for (const address of ['d:1', 'e:1']) world.silent.add(address)
    const c = world.start('c', { hasDisk: true, saved })
    world.run(60_000, ['a:1', 'b:1', 'c:1', 'd:1', 'e:1'])
    expect(world.clusters()).toEqual([cluster])
    const namedBy = (answer: Answer) =>
      learnVoters(c.cluster as ClusterPlan, new Map([['c:1', answer]])).map(({ id, voter }) => [voter.id, id])
    const answer = world.answerOf('c:1')
    expect(Object.fromEntries(namedBy(answer))).toEqual({ a: 'd', b: 'e', c: 'c' })
    // A replica of an older version does not tell, and nobody guesses.
    const older = { ...c.shown, voters: undefined }
    expect(namedBy({ is: 'replica', replica: older })).toEqual([['c', 'c']])
  })

  it('of two clusters with one name, the one with the lower tokens ends', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const first = [...world.processes]
    world.processes.clear()
    for (const id of ['d', 'e', 'f']) world.start(id)
    world.run(3000)
    const [second] = world.clusters()
    for (const [id, process] of first) world.processes.set(id, process)
    world.run(1000)
    expect(world.clusters()).toEqual([second, second, second, undefined, undefined, undefined])
    expect(world.processes.get('a')?.replica.cluster?.id).toBe(second)
  })

  it('a cluster is not ended by one that its `discover` does not name, such as one on a laptop', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const production = [...world.processes]
    world.processes.clear()
    for (const id of ['d', 'e', 'f']) world.start(id, { isManual: true })
    world.processes.get('d')?.replica.found()
    world.run(3000)
    for (const [id, process] of production) world.processes.set(id, process)
    const before = world.clusters()
    expect(new Set(before).size).toBe(2)
    const addresses = [...world.processes.values()].map(({ address }) => address)
    for (const { replica } of world.processes.values()) {
      const isProduction = production.some(([, process]) => process.replica === replica)
      const named = isProduction ? production.map(([, { address }]) => address) : addresses
      replica.saw(
        new Map(named.map((address) => [address, world.answerOf(address, replica)])),
        new Set(named),
      )
      expect(replica.isLeaving).toBe(false)
    }
    expect(world.clusters()).toEqual(before)
  })
})

interface Node {
  readonly replica: Replica
  saved: SavedReplica | null
  named: ReadonlySet<string>
}

/** Any order of questions, answers, restarts and lost disks, with views of the name server that differ. */
class Walk {
  readonly clock = manualClock()
  readonly random: Random
  readonly addresses: readonly string[]
  readonly nodes: Map<string, Node>
  readonly #expect: number
  /** What happens later, if at all. */
  #late: (() => void)[] = []
  /** By cluster and voter: the storage id whose votes count. */
  readonly #counted = new Map<string, Map<string, string>>()

  constructor(seed: number, count: number, expected: number) {
    this.random = seededRandom(seed)
    this.#expect = expected
    this.addresses = Array.from({ length: count }, (_, index) => `${index}`)
    this.nodes = new Map(this.addresses.map((address) => [address, this.#start(address, null)]))
  }

  #start(id: string, saved: SavedReplica | null): Node {
    const hasDisk = Number(id) % 2 === 0
    const told = { saved }
    const replica = new Replica({
      id,
      cluster: 'x',
      expect: this.#expect,
      hasDisk,
      leaseMaxMs: 100,
      bounds,
      isManual: false,
      clock: this.clock,
      random: this.random,
      saved: hasDisk ? saved : null,
      save: (next) => void (told.saved = next),
    })
    return Object.assign(told, { replica, named: new Set(this.addresses) })
  }

  #pick<T>(from: readonly T[]): T {
    return from[Math.floor(this.random.next() * from.length)] as T
  }

  step(): void {
    const roll = this.random.next()
    const address = this.#pick(this.addresses)
    const node = this.nodes.get(address) as Node
    if (roll < 0.55) this.#look(node)
    else if (roll < 0.6) this.#letIn(node)
    else if (roll < 0.7) this.#late.splice(Math.floor(this.random.next() * this.#late.length), 1)[0]?.()
    else if (roll < 0.8)
      node.named = new Set(this.addresses.filter((each) => each === address || this.random.next() < 0.6))
    else if (roll < 0.95) this.clock.advance(this.#pick([10, 50, 100, 100, 1000, 10_000]))
    else this.nodes.set(address, this.#start(address, this.random.next() < 0.7 ? node.saved : null))
  }

  /** As Raft does: a majority of the voters agrees, without the one that is replaced. */
  #letIn({ replica, saved }: Node): void {
    if (saved?.plan == null || saved.voter === undefined || replica.isLeaving) return
    const { id } = saved.voter
    const needed = majoritySize(saved.plan.members.length)
    const others = this.#electorate(saved.plan).filter((voter) => voter !== id)
    if (others.length < needed) return
    this.#countedIn(saved.plan).set(id, saved.storageId)
    replica.wasLetIn()
  }

  /** As Raft does with a voter in whose place another replica was let in. */
  #refuse({ replica, saved }: Node): void {
    if (saved?.plan == null || !replica.isMember) return
    if (this.#countedIn(saved.plan).get(replica.voter ?? '') !== saved.storageId) replica.wasReplaced()
  }

  #countedIn({ id, members }: ClusterPlan): Map<string, string> {
    const known = this.#counted.get(id) ?? new Map(members.map((member) => [member.id, member.storageId]))
    this.#counted.set(id, known)
    return known
  }

  /** Voters whose data exist. */
  #electorate(plan: ClusterPlan): readonly string[] {
    const present = [...this.nodes.values()].flatMap(({ saved }) =>
      saved?.plan?.id === plan.id ? saved.storageId : [],
    )
    return [...this.#countedIn(plan)].flatMap(([id, storageId]) => (present.includes(storageId) ? id : []))
  }

  #look({ replica, named }: Node): void {
    // It may have given up its cluster a while ago, and still vote there.
    if (replica.isLeaving && this.random.next() < 0.5) return replica.leave()
    const { proposal } = replica
    const view = new Map<string, Answer>()
    for (const address of named) {
      const isLate = this.random.next() < 0.1
      const ask = (): void => {
        const { replica: other } = this.nodes.get(address) as Node
        if (proposal !== null) other.offered(proposal)
        view.set(address, { is: 'replica', replica: other.shown })
      }
      if (isLate) this.#late.push(ask)
      else ask()
    }
    for (const address of votersAskedBy(replica))
      if (!named.has(address)) view.set(address, { is: 'silent', reason: 'cut off' })
    if (this.random.next() < 0.1) this.#late.push(() => replica.saw(view, named))
    else replica.saw(view, named)
  }

  /** For a time all see all, and nothing fails. */
  calm(): void {
    for (const { replica } of this.nodes.values()) {
      const answers = [...this.nodes].map(([address, { replica: other }]) => {
        if (replica.proposal !== null) other.offered(replica.proposal)
        return [address, { is: 'replica', replica: other.shown }] as const
      })
      replica.saw(new Map(answers), new Set(this.addresses))
      if (replica.isLeaving) replica.leave()
    }
    for (const node of this.nodes.values()) {
      this.#letIn(node)
      this.#refuse(node)
    }
    this.clock.advance(250)
  }

  /** How many clusters can elect. A replica that accepted a plan counts, because it may still learn that the cluster began. */
  clusters(isMember = false): number {
    const saved = [...this.nodes.values()].flatMap((node) => node.saved ?? [])
    const begun = saved.flatMap(({ plan, isMember: hasBegun }) => (plan !== null && hasBegun ? plan : []))
    const plans = new Map(begun.map((plan) => [plan.id, plan]))
    const members = (id: string): number =>
      saved.filter(({ plan, isMember: hasBegun }) => plan?.id === id && hasBegun).length
    const needed = majoritySize(this.#expect)
    return [...plans.values()].filter(
      (plan) => this.#electorate(plan).length >= needed && (!isMember || members(plan.id) >= needed),
    ).length
  }
}

function problemOf(seed: number, count: number, expected: number): string | undefined {
  const walk = new Walk(seed, count, expected)
  for (let step = 0; step < 400; step += 1) {
    walk.step()
    if (walk.clusters() > 1) return `walk ${seed}: two clusters can elect after ${step} steps`
  }
  for (let round = 0; round < 400 && walk.clusters(true) === 0; round += 1) walk.calm()
  return walk.clusters(true) === 1 ? undefined : `walk ${seed}: no cluster can elect in the end`
}

it.each([
  [3, 3],
  [4, 3],
  [5, 5],
  [7, 5],
])(
  '%i replicas that expect %i never found two clusters that can elect, and one in the end',
  (count, expected) => {
    for (let seed = 1; seed <= 300; seed += 1) expect(problemOf(seed, count, expected)).toBeUndefined()
  },
)

it('5 replicas that expect 3 may found two clusters, if their views of the name server differ', () => {
  const problems = Array.from({ length: 100 }, (_, seed) => problemOf(seed, 5, 3))
  expect(problems).toContainEqual(expect.stringContaining('two clusters can elect'))
})
