/**
 * One candidacy in a store that has a record with conditional writes for each election, as a function of (state, input,
 * now).
 *
 * - Another holder's record has run out after the same version was seen for its lease(1 + rho) + tick, counted from the
 *   answer that first showed it. The takeover replaces exactly that version.
 * - Only an applied write wins or renews, and it counts from before it was sent. After a lost reply the record is read.
 *   That gives a version to write on, and no deadline.
 * - There is one request at a time. All open acquisitions expect the same version, so at most one can be applied.
 * - Each acquisition is a new write with a new token, also over the candidate's own record.
 */
import { look, stepCandidate } from './candidate.ts'
import { stepHolder } from './holder.ts'
import type { LeaseInput, LeaseSettings, LeaseState, Now, Step } from './machine-types.ts'
import type { Metadata, VersionValue } from './record.ts'
import { stay } from './requests.ts'

export function newCandidacy<V extends VersionValue>(
  settings: LeaseSettings,
  metadata: Metadata,
): LeaseState<V> {
  return {
    settings,
    phase: { is: 'idle' },
    metadata,
    lastRequest: 0,
    failures: 0,
    announced: false,
    observation: null,
    duplicateRenewals: 0,
    unresolved: null,
  }
}

export function stepLease<V extends VersionValue>(
  state: LeaseState<V>,
  input: LeaseInput<V>,
  now: Now,
): Step<V> {
  const { phase } = state
  switch (phase.is) {
    case 'idle':
      return input.type === 'start' ? look({ ...state, announced: false }) : stay(state)
    case 'looking':
    case 'waiting':
    case 'acquiring':
      return stepCandidate(state, phase, input, now)
    case 'leading':
      return stepHolder(state, phase, input, now)
    default:
      return phase satisfies never
  }
}
