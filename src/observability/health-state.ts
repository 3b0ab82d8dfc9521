/** The judgement of an election, a job or a spread that `mandate status`, `/ui` and the metrics all show. */
import type { Labels, Sample } from './prometheus-text.ts'

const STATES = ['fine', 'paused', 'failing', 'overdue'] as const

export interface Health {
  /** `failing`: the work has gone wrong. `overdue`: it should have begun or ended by now. */
  readonly state: (typeof STATES)[number]
  /** Continues a sentence about its subject: `failed 5 h ago on web-2: SMTP timeout`. Null if it is fine. */
  readonly reason: string | null
}

export const FINE = { state: 'fine', reason: null } as const satisfies Health

export function isWrong({ state }: Health): boolean {
  return state === 'failing' || state === 'overdue'
}

/** One sample for each state, with 1 for the current one. */
export function healthSamples(labels: Labels, health: Health): Sample[] {
  return STATES.map((state) => ({ labels: { ...labels, state }, value: state === health.state ? 1 : 0 }))
}
