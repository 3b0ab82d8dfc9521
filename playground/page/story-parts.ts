/** Faults, states and steps from which each story is built. */
import type { CoreAction } from '../../simulator/core/core-plan.ts'
import type { Lane } from '../run/history.ts'
import type { Run } from '../run/run.ts'
import type { Step } from '../run/story.ts'
import type { Mark } from '../view/facts.ts'

// ---- faults -------------------------------------------------------------------------------------------------------------

export const crash = (at: number, process: string, backAfterMs: number | null = null): CoreAction => ({
  at,
  type: 'crash',
  process,
  backAfterMs,
})

export const split = (
  at: number,
  some: readonly string[],
  others: readonly string[],
  forMs: number,
): CoreAction => ({
  at,
  type: 'cut',
  forMs,
  ways: some.flatMap((one) => others.flatMap((other) => [[one, other] as const, [other, one] as const])),
})

/** Messages take a tenth of the shortest time that a peer waits for a leader. */
export const slow: CoreAction = {
  at: 2000,
  type: 'weather',
  forMs: 1e9,
  quality: { minMs: 40, maxMs: 56, drop: 0, duplicate: 0, late: 0, lateMs: 0 },
}

/** The leader of the election and the keeper of the log become two peers. */
export const apart: CoreAction = { at: 1500, type: 'raft-transfer', process: '@raft' }

// ---- states -------------------------------------------------------------------------------------------------------------

type State = Step['until']

/** Of the first engine, or of the one at `place`. */
export const of =
  (holds: (run: Run, lane: Lane) => boolean, place = 0): State =>
  (lanes) => {
    const lane = lanes[place]
    return lane !== undefined && holds(lane.run, lane)
  }

const count = (run: Run, life: string): number => run.lives().filter((one) => one === life).length
/** So many peers lead that run. */
export const awake = (run: Run): number =>
  run.leading().filter(({ peer }) => run.lives()[peer] === 'running').length
export const hasRole = (run: Run, role: string): number =>
  run.peers().filter((peer) => peer.role === role).length
export const lives = (life: 'dead' | 'paused' | 'running', peers: number): State =>
  of((run) => count(run, life) === peers)
export const hasLateWrite = (kind: Mark['kind']): State =>
  of(({ resource }) => resource.late.some((write) => write.kind === kind))
export const isLed = of((run) => awake(run) === 1)
export const isVacant = of((run) => awake(run) === 0)
export const isWhole = of((run) => run.cuts().length === 0)
export const isCut = of((run) => run.cuts().length > 0)

// ---- steps --------------------------------------------------------------------------------------------------------------

export const tell = (text: string, until: State): Step => ({ text, until })

/** `text` explains the right answer, which is the one at the place `right`. */
export const ask = (
  question: string,
  answers: readonly string[],
  right: number,
  text: string,
  until: State,
): Step => ({ question: { text: question, answers, right }, text, until })

export const yesOrNo = ['Yes', 'No']
