/** One engine in one scenario, at one virtual time. It can only be moved forwards: going back is a new run. */
import type { Leadership } from '../../simulator/bare/candidate.ts'
import type { Sending } from '../../simulator/core/core-network.ts'
import type { RunEngine } from '../../simulator/plan/run-link.ts'
import type { MessageFacts, PeerFacts, ResourceFacts } from '../view/facts.ts'
import { describePacket, type Described } from './describe-message.ts'
import { Resource, type Leader } from './resource.ts'
import { losesMessage, type Scenario } from './scenario.ts'
import { createWorld, standingOf, tokenOf, type World } from './standing.ts'

interface Flight {
  readonly key: number
  readonly from: number
  readonly to: number
  readonly sentAt: number
  readonly arrivesAt: number
  readonly isLost: boolean
  readonly letters: readonly unknown[]
  /** Most packets are never looked at. */
  described: Described | null
}

/** A peer is displayed as asking for this long after it has sent a request. */
const ASKING_MS = 60
/** A lost packet is seen for so long. */
const LOST_MS = 15
/** Old packets are forgotten when there are so many. */
const FLIGHTS_MAX = 500

export class Run {
  readonly engine: RunEngine
  readonly mode: 'time' | 'token'
  readonly election: string
  readonly resource: Resource
  /** Violations of the simulator's claims. */
  readonly broken: { readonly claim: string; readonly message: string; readonly atMs: number }[] = []
  readonly #world: World
  readonly #actions: Scenario['plan']['actions']
  readonly #leaders: Leader[] = []
  #flights: Flight[] = []
  /** When each process was killed, by its peer and the number of its start. */
  readonly #kills = new Map<string, number>()
  #flown = 0
  #failure: string | null = null
  /** Asked for several times in each frame. */
  #present: { peers?: readonly PeerFacts[]; messages?: readonly MessageFacts[] } = {}

  /** `at`: which engine of the scenario. */
  constructor({ engines, modes, plan, isGuarded, finding }: Scenario, at: number) {
    const named = plan.candidates.find(({ election }) => finding?.message.includes(`'${election}'`))
    const first = named ?? plan.candidates[0]
    this.engine = engines[at] ?? 'raft'
    this.election = first?.election ?? ''
    this.mode = modes?.[at] ?? first?.exclusivity ?? 'time'
    const candidates = plan.candidates.map((one) => ({ ...one, exclusivity: modes?.[at] ?? one.exclusivity }))
    const world = createWorld(this.engine, { ...plan, candidates })
    this.#world = world
    this.#actions = plan.actions
    this.resource = new Resource(world, () => this.#leaders, isGuarded)
    world.network.watch = ({ from, to, letters, arrivesAt }: Sending<unknown>) => {
      const { now } = world.scheduler
      if (this.#flights.length > FLIGHTS_MAX)
        this.#flights = this.#flights.filter((flight) => flight.arrivesAt > now - ASKING_MS)
      this.#flights.push({
        key: this.#flown++,
        from,
        to,
        sentAt: now,
        arrivesAt: arrivesAt ?? now + LOST_MS,
        isLost: arrivesAt === null,
        letters,
        described: null,
      })
    }
    for (const { type, at: atMs } of plan.actions)
      if (type === 'crash') world.scheduler.after(atMs, () => this.#noteKill(atMs))
    world.onElected = (leadership) => this.#elected(leadership)
    world.claims.onBroken = ({ claim, message }) =>
      this.broken.push({ claim, message, atMs: world.scheduler.now })
  }

  #noteKill(atMs: number): void {
    for (const { id, run, process } of this.#world.machines)
      if (process === null && !this.#kills.has(`${id} ${run}`)) this.#kills.set(`${id} ${run}`, atMs)
  }

  /** When the peers that are dead now were killed. With `id`, only that peer counts. */
  killedAtMs(id?: string): number[] {
    return this.#world.machines
      .filter((machine) => id === undefined || machine.id === id)
      .flatMap((machine) => this.#kills.get(`${machine.id} ${machine.run}`) ?? [])
  }

  #elected(leadership: Leadership): void {
    if (leadership.plan.election !== this.election) return
    const colour = this.#leaders.length
    const leader = { leadership, colour, peer: this.#world.placeOf(leadership.plan.process) }
    this.#leaders.push(leader)
    this.resource.employ(leader)
  }

  get now(): number {
    return this.#world.scheduler.now
  }

  /** Not null after a core has thrown this error. The run has stopped. */
  get failure(): string | null {
    return this.#failure
  }

  moveTo(ms: number): void {
    this.#present = {}
    if (this.#failure !== null) return
    try {
      while (this.#world.scheduler.step(ms));
    } catch (error) {
      this.#failure = error instanceof Error ? error.message : String(error)
    }
  }

  lives(): PeerFacts['life'][] {
    return this.#world.machines.map(({ process }) =>
      process === null ? 'dead' : process.incarnation.frozen ? 'paused' : 'running',
    )
  }

  peers(): readonly PeerFacts[] {
    return (this.#present.peers ??= this.#peers())
  }

  #peers(): PeerFacts[] {
    const lives = this.lives()
    return this.#world.machines.map(({ id, place, clock }) => ({
      id,
      life: lives[place] ?? 'dead',
      ...standingOf(this.#world, place, this.election, this.#isAsking(place)),
      lease: this.#leaseOf(place),
      clockRate: clock.rate,
    }))
  }

  #isAsking(place: number): boolean {
    const { now } = this
    return this.#flights.some((flight) => {
      return flight.from === place && now - flight.sentAt < ASKING_MS && describe(flight).tone === 'question'
    })
  }

  #leaseOf(place: number): PeerFacts['lease'] {
    const leader = this.#leaders.findLast(({ peer }) => peer === place)
    if (leader === undefined) return null
    const { leadership, colour } = leader
    const rest = Math.min(1, leadership.remainingMs() / leadership.plan.leaseMs)
    if (rest === 0) return null
    const isHeld = this.#world.claims.leading.has(leadership)
    return { token: this.tokenName(leadership.token), colour, rest, isHeld }
  }

  /** The classic bully has no tokens. */
  tokenName(token: number): string {
    return `${this.engine === 'classic' ? 'rank' : 'token'} ${tokenOf(this.#world, token)}`
  }

  /** The candidates that act as leaders now. */
  leading(): Leader[] {
    return this.#leaders.filter(({ leadership }) => {
      return this.#world.claims.leading.has(leadership) && leadership.isValid()
    })
  }

  /** The candidates that wait for their turn. Only Raft keeps such a line. */
  line(): readonly string[] {
    const { claims } = this.#world
    return 'lineOf' in claims ? claims.lineOf(this.election) : []
  }

  messages(): readonly MessageFacts[] {
    return (this.#present.messages ??= this.#messages())
  }

  #messages(): MessageFacts[] {
    const { now } = this
    return this.#flights.flatMap((flight) => {
      const { key, sentAt, arrivesAt, from, to } = flight
      if (now >= arrivesAt) return []
      const way = (now - sentAt) / (arrivesAt - sentAt)
      // Whatever travels on a cut link gets no further than its middle.
      const isStopped = flight.isLost || this.isCut(from, to)
      return isStopped && way > 0.5 ? [] : [{ key, from, to, way, isLost: isStopped, ...describe(flight) }]
    })
  }

  /** When the packet with this key arrives. */
  arrivalOf(key: number): number | undefined {
    return this.#flights.find((flight) => flight.key === key)?.arrivesAt
  }

  isCut(from: number, to: number): boolean {
    return this.#world.network.isCut(from, to)
  }

  /** Whether this way is cut, and not only for a moment to lose a message. */
  #staysCut(from: number, to: number): boolean {
    if (!this.isCut(from, to)) return false
    const way = [from, to].map((place) => this.#world.machines[place]?.id).join()
    return !this.#actions.some((action) => {
      if (action.type !== 'cut' || !losesMessage(action) || action.ways.join() !== way) return false
      return action.at <= this.now && this.now < action.at + (action.forMs ?? 0)
    })
  }

  /** Links that are cut in at least one direction. A lost message does not count. */
  cuts(): [one: number, other: number][] {
    const { length } = this.#world.machines
    const pairs: [number, number][] = []
    for (let one = 0; one < length; one++)
      for (let other = one + 1; other < length; other++)
        if (this.#staysCut(one, other) || this.#staysCut(other, one)) pairs.push([one, other])
    return pairs
  }

  resourceFacts(): ResourceFacts {
    const { newest, isGuarded } = this.resource
    return {
      token: newest === null ? null : tokenOf(this.#world, newest.token),
      colour: newest?.colour ?? 0,
      isGuarded,
      writes: this.resource.shown(),
    }
  }
}

function describe(flight: Flight): Described {
  return (flight.described ??= describePacket(flight.letters))
}
