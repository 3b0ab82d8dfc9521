/**
 * Something that only the leader may write to. Each leader checks that it leads, works for a moment, and writes. If it is paused in
 * between, the write comes late.
 */
import { ProcessTask } from '../../simulator/bare/process-task.ts'
import type { Leadership } from '../../simulator/bare/candidate.ts'
import type { Mark, WriteFacts } from '../view/facts.ts'
import type { World } from './standing.ts'

/** A leader checks again as soon as it has written, so every pause falls between a check and its write. */
const WORK_MS = 100
const TRAVEL_MS = 15
/** The verdict is shown for so long. */
const SHOWN_MS = 60

interface Write {
  readonly key: number
  readonly peer: number
  readonly token: number
  readonly colour: number
  readonly sentAt: number
  verdict: WriteFacts['verdict']
}

export interface Leader {
  readonly leadership: Leadership
  readonly peer: number
  readonly colour: number
}

export class Resource {
  readonly isGuarded: boolean
  /** The newest write that it took. */
  newest: Pick<Write, 'token' | 'colour'> | null = null
  /** Writes that arrived after their leadership had ended or been superseded. */
  readonly late: Mark[] = []
  readonly #writes: Write[] = []
  readonly #world: World
  readonly #leaders: () => readonly Leader[]

  constructor(world: World, leaders: () => readonly Leader[], isGuarded: boolean) {
    this.#world = world
    this.#leaders = leaders
    this.isGuarded = isGuarded
  }

  /** Lets a leader write again and again, from now until its leadership ends. */
  employ(leader: Leader): void {
    const { scheduler, machines } = this.#world
    const { leadership } = leader
    const incarnation = machines[leader.peer]?.process?.incarnation
    if (incarnation === undefined || !leadership.isValid()) return
    // A careful leader begins no write that could outlast its lease.
    const hasTime = leadership.remainingMs() > WORK_MS + TRAVEL_MS
    const { token } = leadership
    const work = new ProcessTask(incarnation, 'input', 9, () => {
      if (hasTime) this.#send(leader, token)
      this.employ(leader)
    })
    scheduler.put(work, scheduler.now + WORK_MS)
  }

  #send({ peer, colour, leadership }: Leader, token: number): void {
    const { scheduler } = this.#world
    const key = this.#writes.length
    const write: Write = { key, peer, colour, token, sentAt: scheduler.now, verdict: 'none' }
    this.#writes.push(write)
    scheduler.after(TRAVEL_MS, () => this.#judge(write, leadership))
  }

  #judge(write: Write, leadership: Leadership): void {
    const mark = { peer: write.peer, atMs: this.#world.scheduler.now }
    if (this.newest !== null && write.token < this.newest.token) {
      write.verdict = this.isGuarded ? 'refused' : 'harmful'
      this.late.push({ ...mark, kind: write.verdict })
      return
    }
    write.verdict = 'taken'
    this.newest = write
    const isSuperseded = this.#leaders().some((other) => other.leadership.token > write.token)
    if (isSuperseded || !leadership.isValid()) this.late.push({ ...mark, kind: 'unnoticed' })
  }

  /** The writes that are on their way, and those that were answered a moment ago. */
  shown(): WriteFacts[] {
    const { now } = this.#world.scheduler
    const shown: WriteFacts[] = []
    for (let at = this.#writes.length - 1; at >= 0; at--) {
      const { key, peer, colour, sentAt, verdict } = this.#writes[at] as Write
      if (now - sentAt > TRAVEL_MS + SHOWN_MS) break
      if (verdict !== 'taken')
        shown.push({ key, from: peer, colour, verdict, way: Math.min(1, (now - sentAt) / TRAVEL_MS) })
    }
    return shown
  }
}
