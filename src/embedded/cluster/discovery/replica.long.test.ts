import { describe, expect, it } from 'vitest'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import type { Random } from '../../../seams/random.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { Replica } from './replica.ts'
import type { ReplicaOptions, SavedReplica } from './replica-options.ts'
import type { Answer, ClusterPlan, View } from '../wire/discovery-messages.ts'

const leaseMaxMs = 1000
const bounds = { maxClockDrift: 0.001, tickMs: 1 }

const diskFull = new Error('the disk is full')

const votersAskedBy = ({ memory }: Replica): readonly string[] =>
  memory.known?.members.map(({ address }) => address) ?? []

interface Process {
  readonly address: string
  readonly replica: Replica
  saved: SavedReplica | null
}

/** Replicas that see each other, unless a test says otherwise. They run no Raft, so later replicas only watch a cluster. */
class World {
  readonly clock = manualClock()
  readonly random = seededRandom(1)
  readonly processes = new Map<string, Process>()
  readonly silent = new Set<string>()
  /** The replicas whose disks are full. */
  readonly full = new Set<string>()

  start(id: string, options: Partial<ReplicaOptions> = {}, address = `${id}:1`): Replica {
    const reported = { saved: options.saved ?? null }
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
        reported.saved = saved
      },
    })
    this.processes.set(id, Object.assign(reported, { address, replica }))
    return replica
  }

  answerOf(address: string, from?: Replica): Answer {
    if (this.silent.has(address)) return { is: 'silent', reason: 'no answer' }
    const replica = [...this.processes.values()].find((each) => each.address === address)?.replica
    if (replica === undefined) return { is: 'refused' }
    const proposal = from?.proposal
    if (proposal) this.#despiteFullDisk(() => replica.offered(proposal))
    return { is: 'replica', replica: replica.advertised }
  }

  /** Returns what `replica` sees at these addresses, and at those of the voters that it knows. */
  viewOf(replica: Replica, named: readonly string[]): View {
    const known = votersAskedBy(replica)
    return new Map([...named, ...known].map((address) => [address, this.answerOf(address, replica)]))
  }

  /** Lets each replica query all named addresses every 250 ms. */
  run(ms: number, named = [...this.processes.values()].map(({ address }) => address)): void {
    for (let passed = 0; passed < ms; passed += 250) {
      for (const { replica } of this.processes.values()) {
        this.#despiteFullDisk(() => replica.saw(this.viewOf(replica, named), new Set(named)))
        if (replica.isLeaving) replica.leave()
      }
      this.clock.advance(250)
    }
  }

  #despiteFullDisk(act: () => void): void {
    try {
      act()
    } catch (error) {
      if (error !== diskFull) throw error
    }
  }

  /** Stops a replica that announces it. */
  stop(id: string): void {
    const stopped = this.processes.get(id)?.replica.advertised.storageId ?? ''
    this.processes.delete(id)
    for (const { replica } of this.processes.values()) replica.memory.departed(stopped)
    this.silent.add(`${id}:1`)
  }

  clusters(): readonly (string | undefined)[] {
    return [...this.processes.values()].map(({ replica }) =>
      replica.isMember ? replica.memory.known?.plan.id : undefined,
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
    return { world, restart, first: stopped[0]?.[1].replica.memory.known?.plan.id }
  }

  it.each([true, false])(
    'silent voters are never given up, although their names are gone; disks: %s',
    (hasDisk) => {
      const { world, first } = withoutVoters(hasDisk)
      for (const id of 'abc') world.silent.add(`${id}:1`)
      world.run(600_000)
      for (const { replica } of world.processes.values()) {
        expect(replica.memory.known?.plan.id).toBe(first)
        expect(replica.memory.condition.is).toBe('uncertain')
      }
    },
  )

  it('voters with data directories are awaited until an operator gives them up at any one replica', () => {
    const { world, first } = withoutVoters(true)
    world.run(60_000)
    expect(world.clusters()).toEqual([undefined, undefined, undefined])
    expect(world.processes.get('e')?.replica.memory.giveUpMissing()).toBe(true)
    world.run(3000)
    const [next] = world.clusters()
    expect(world.clusters()).toEqual([expect.any(String), next, next])
    expect(next).not.toBe(first)
  })

  it('a new replica waits for the voters that another one remembers', () => {
    const { world } = withoutVoters(true)
    for (const id of 'efg') world.start(id, { hasDisk: true })
    world.run(60_000)
    expect(new Set(world.clusters())).toEqual(new Set([undefined]))
    expect(world.processes.get('g')?.replica.memory.condition.is).toBe('uncertain')
  })

  it('a replica that has given up its log still knows its cluster after a restart', () => {
    const world = new World()
    for (const id of 'abc') world.start(id, { hasDisk: true })
    world.run(3000)
    const left = world.processes.get('a')!
    left.replica.leave()
    world.processes.clear()
    world.start('a', { hasDisk: true, saved: left.saved })
    for (const id of 'de') world.start(id)
    world.run(60_000)
    expect(world.clusters()).toEqual([undefined, undefined, undefined])
  })

  it('voters that have said goodbye are not awaited, although their addresses are silent', () => {
    const world = new World()
    for (const id of 'abc') world.start(id)
    world.run(3000)
    const [first] = world.clusters()
    for (const id of 'bc') world.stop(id)
    for (const id of 'de') world.start(id)
    world.run(6000)
    const [next] = world.clusters()
    expect(world.clusters()).toEqual([expect.any(String), next, next])
    expect(next).not.toBe(first)
  })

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
    expect(spare?.memory.known?.plan.tokenFloor).toBeGreaterThan(
      ahead.memory.known!.plan.tokenFloor + 1_000_000,
    )
  })

  it.each(['a', 'c'])('the others bootstrap a cluster without %s, which cannot write', (full) => {
    const world = new World()
    for (const id of 'abc') {
      world.start(id)
      world.clock.advance(10)
    }
    world.full.add(full)
    world.run(30_000)
    expect(world.processes.get('b')?.replica.advertised.waits).toMatch(
      new RegExp(`^2 of 3 .* ${full} is stopping, or cannot write`),
    )
    world.start('d')
    world.run(3000)
    expect([...world.processes].flatMap(([id, { replica }]) => (replica.isMember ? [] : id))).toEqual([full])
  })

  it('a planned cluster does not begin if the voters of the earlier one are back', () => {
    const { world, restart, first } = withoutVoters(false)
    world.run(750)
    expect([...world.processes.values()].some(({ replica }) => replica.proposal !== null)).toBe(true)
    restart()
    world.run(3000)
    expect(world.clusters()).toEqual([undefined, undefined, undefined, first, first, first])
  })

  it('the oldest replicas bootstrap one cluster a lease after all have accepted, and the others become clients', () => {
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
    expect(world.processes.get('a')?.replica.memory.known?.plan.id).toBe(d)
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
    expect(world.processes.get('b')?.replica.advertised.waits).toContain(reason)
  })

  it('waits for a look-up that names it', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c', 'd']) world.start(id)
    world.run(3000, ['b:1', 'c:1', 'd:1'])
    expect(world.processes.get('a')?.replica.advertised.waits).toBeNull()
    expect(world.clusters().filter((cluster) => cluster === undefined)).toHaveLength(1)
  })

  it('can be bootstrapped by an operator even if addresses are silent', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id, { isManual: true })
    world.silent.add('d:1')
    const named = ['a:1', 'b:1', 'c:1', 'd:1']
    world.run(3000, named)
    expect(world.processes.get('a')?.replica.advertised.waits).toContain('d:1 does not answer')
    world.processes.get('a')?.replica.bootstrap()
    world.run(3000, named)
    expect(new Set(world.clusters()).size).toBe(1)
    expect(world.clusters()[0]).toBeTypeOf('string')
  })

  it("ignores an operator's bootstrap once it has a plan, and does not apply it later", () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) {
      world.start(id)
      world.clock.advance(10)
    }
    world.run(500)
    const a = world.processes.get('a')?.replica
    expect(a?.proposal).not.toBeNull()
    a?.bootstrap()
    world.run(3000)
    const [before] = world.clusters()
    for (const id of ['b', 'c']) world.processes.delete(id)
    for (const id of ['d', 'e']) world.start(id)
    world.silent.add('f:1')
    world.run(30_000, ['a:1', 'd:1', 'e:1', 'f:1'])
    expect(before).toBeTypeOf('string')
    expect(world.clusters()).toEqual([undefined, undefined, undefined])
    expect(a?.advertised.waits).toContain('f:1 does not answer')
  })

  it("bootstraps the next cluster with higher tokens, after the lost one's leases have expired", () => {
    const world = new World()
    const lost = { highestToken: 2 ** 51, longestLeaseMs: 20_000 }
    for (const id of ['a', 'b', 'c'])
      world.start(id, { saved: { storageId: `${id} again`, plan: null, isMember: false, ...lost } })
    world.run(20_000)
    expect(world.clusters()[0]).toBeUndefined()
    world.run(1000)
    expect(world.processes.get('b')?.replica.memory.known?.plan.tokenFloor).toBe(lost.highestToken + 1)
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
    expect(world.processes.get('a')?.replica.memory.known?.plan.id).toBe(second)
  })

  it('a cluster is not ended by one that its `discover` does not name, such as one on a laptop', () => {
    const world = new World()
    for (const id of ['a', 'b', 'c']) world.start(id)
    world.run(3000)
    const production = [...world.processes]
    world.processes.clear()
    for (const id of ['d', 'e', 'f']) world.start(id, { isManual: true })
    world.processes.get('d')?.replica.bootstrap()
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

/** Any order of discovery requests, answers, restarts and lost disks, with views of the DNS server that differ. */
class Walk {
  readonly clock = manualClock()
  readonly random: Random
  readonly addresses: readonly string[]
  readonly nodes: Map<string, Node>
  readonly #expect: number
  /** Delayed actions, which may never run. */
  #late: (() => void)[] = []

  constructor(seed: number, count: number, expected: number) {
    this.random = seededRandom(seed)
    this.#expect = expected
    this.addresses = Array.from({ length: count }, (_, index) => `${index}`)
    this.nodes = new Map(this.addresses.map((address) => [address, this.#start(address, null)]))
  }

  #start(id: string, saved: SavedReplica | null): Node {
    const hasDisk = Number(id) % 2 === 0
    const reported = { saved }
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
      save: (next) => void (reported.saved = next),
    })
    return Object.assign(reported, { replica, named: new Set(this.addresses) })
  }

  #pick<T>(from: readonly T[]): T {
    return from[Math.floor(this.random.next() * from.length)] as T
  }

  step(): void {
    const roll = this.random.next()
    const address = this.#pick(this.addresses)
    const node = this.nodes.get(address) as Node
    if (roll < 0.6) this.#poll(node)
    else if (roll < 0.7) this.#late.splice(Math.floor(this.random.next() * this.#late.length), 1)[0]?.()
    else if (roll < 0.8)
      node.named = new Set(this.addresses.filter((each) => each === address || this.random.next() < 0.6))
    else if (roll < 0.95) this.clock.advance(this.#pick([10, 50, 100, 100, 1000, 10_000]))
    else this.nodes.set(address, this.#start(address, this.random.next() < 0.7 ? node.saved : null))
  }

  /** Voters whose data exist. */
  #electorate(plan: ClusterPlan): readonly string[] {
    const present = [...this.nodes.values()].flatMap(({ saved }) =>
      saved?.plan?.id === plan.id ? saved.storageId : [],
    )
    return plan.members.flatMap(({ id, storageId }) => (present.includes(storageId) ? id : []))
  }

  #poll({ replica, named }: Node): void {
    // It may have given up its cluster a while ago, and still vote there.
    if (replica.isLeaving && this.random.next() < 0.5) return replica.leave()
    const { proposal } = replica
    const view = new Map<string, Answer>()
    for (const address of named) {
      const isLate = this.random.next() < 0.1
      const ask = (): void => {
        const { replica: other } = this.nodes.get(address) as Node
        if (proposal !== null) other.offered(proposal)
        view.set(address, { is: 'replica', replica: other.advertised })
      }
      if (isLate) this.#late.push(ask)
      else ask()
    }
    for (const address of votersAskedBy(replica))
      if (!named.has(address)) view.set(address, { is: 'silent', reason: 'cut off' })
    if (this.random.next() < 0.1) this.#late.push(() => replica.saw(view, named))
    else replica.saw(view, named)
  }

  /** Runs a calm period in which all replicas see each other and nothing fails. */
  calm(): void {
    for (const { replica } of this.nodes.values()) {
      const answers = [...this.nodes].map(([address, { replica: other }]) => {
        if (replica.proposal !== null) other.offered(replica.proposal)
        return [address, { is: 'replica', replica: other.advertised }] as const
      })
      replica.saw(new Map(answers), new Set(this.addresses))
      if (replica.isLeaving) replica.leave()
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
  '%i replicas that expect %i never bootstrap two clusters that can elect, and end up with one',
  (count, expected) => {
    for (let seed = 1; seed <= 300; seed += 1) expect(problemOf(seed, count, expected)).toBeUndefined()
  },
)

it('5 replicas that expect 3 may bootstrap two clusters, if their views of the DNS server differ', () => {
  const problems = Array.from({ length: 100 }, (_, seed) => problemOf(seed, 5, 3))
  expect(problems).toContainEqual(expect.stringContaining('two clusters can elect'))
})
