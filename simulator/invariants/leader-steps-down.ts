/**
 * Check-quorum (Dissertation §6.2): a leader gives up within twice the minimum election timeout after its last contact
 * with a majority. Its own next event shows the faults of its process, and how long they lasted.
 */
import type { HistoryEvent } from '../history/history.ts'
import { ensure, type CheckContext, type Checker, type Invariant } from './invariant.ts'

export const leaderStepsDown: Invariant = {
  name: 'leader-steps-down',
  claim:
    'A leader without answers from a majority gives up within two minimum election timeouts (Dissertation §6.2).',
  types: ['led', 'fault', 'sent', 'received'],
  messages: ['heartbeat', 'heartbeat-reply', 'append-reply'],
  check: (context) => new LeaderStepsDown(context),
}

interface Leadership {
  readonly run: number
  readonly term: number
  /** When each other voter was last heard from in this term. */
  readonly heard: Map<string, number>
  /** Silence counts from this time at the earliest. */
  since: number
  /** The process had a fault, so the time counts from when it runs again. */
  doubtful: boolean
  /** When it was checked last. All heartbeats of one instant have the same result. */
  checkedAt: number
}

/** The delay of timers, and a poll phase. */
const graceMs = 50

class LeaderStepsDown implements Checker {
  evaluations = 0
  readonly #others: number
  readonly #patienceMs: number
  readonly #leaders = new Map<string, Leadership>()

  constructor({ voters, timing }: CheckContext) {
    this.#others = Math.floor(voters.length / 2)
    this.#patienceMs =
      (2 * timing.electionTimeoutMs[0]) / (1 - timing.maxClockDrift) + 2 * timing.tickMs + graceMs
  }

  observe(event: HistoryEvent): void {
    const { process, run, at } = event
    if (event.type === 'led') {
      const { term } = event
      this.#leaders.set(process, { run, term, heard: new Map(), since: at, doubtful: false, checkedAt: -1 })
      return
    }
    const leader = this.#leaders.get(process)
    if (leader === undefined || leader.run !== run) return
    if (event.type === 'fault') {
      leader.doubtful = true
      return
    }
    if (event.type !== 'sent' && event.type !== 'received') return
    if (leader.doubtful) Object.assign(leader, { doubtful: false, since: at })
    if (event.message.kind !== 'raft' || event.message.message.term !== leader.term) return
    const { type } = event.message.message
    if (event.type === 'received') leader.heard.set(event.from, at)
    else if (type === 'heartbeat') this.#judge(event, leader)
  }

  #judge({ process, at }: HistoryEvent, leader: Leadership): void {
    if (this.#others === 0) return
    this.evaluations += 1
    if (leader.checkedAt === at) return
    leader.checkedAt = at
    const { term, heard, since } = leader
    const newest = [...heard.values()].toSorted((left, right) => right - left)[this.#others - 1] ?? since
    const heardAt = Math.max(newest, since)
    ensure(at - heardAt <= this.#patienceMs, () => {
      return `${process} still leads term ${term} at ${at}; a majority was heard from last at ${heardAt}`
    })
  }
}
