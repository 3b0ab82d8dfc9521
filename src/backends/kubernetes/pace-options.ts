/** Calculates the timing of an election from a preset and the user's own numbers. */
import { MandateError } from '../../errors.ts'
import { paceProblems, type LeasePace } from '../../lease/pace.ts'

/**
 * The lease is 1 s with `fast`, 15 s with `default` (as in Kubernetes' own components), and 137 s with `calm` (as in
 * OpenShift).
 */
export type KubernetesPreset = 'fast' | 'default' | 'calm'

export const kubernetesPresets: Readonly<Record<KubernetesPreset, LeasePace>> = {
  fast: { leaseMs: 1000, renewDeadlineMs: 900, retryMs: 200 },
  default: { leaseMs: 15_000, renewDeadlineMs: 10_000, retryMs: 2000 },
  calm: { leaseMs: 137_000, renewDeadlineMs: 107_000, retryMs: 26_000 },
}

export interface PaceOptions {
  readonly preset?: KubernetesPreset | undefined
  readonly leaseMs?: number | undefined
  readonly renewDeadlineMs?: number | undefined
  readonly retryMs?: number | undefined
}

/** @throws INVALID_OPTIONS with every condition that is not met */
export function resolvePace({ preset = 'default', ...numbers }: PaceOptions): LeasePace {
  const base = kubernetesPresets[preset]
  const scaled = numbers.leaseMs === undefined ? base : scaledPace(base, numbers.leaseMs)
  const { renewDeadlineMs = scaled.renewDeadlineMs, retryMs = scaled.retryMs } = numbers
  const pace: LeasePace = { leaseMs: scaled.leaseMs, renewDeadlineMs, retryMs }
  const problems = paceProblems(pace)
  if (problems.length === 0) return pace
  const expected = problems.join('; ')
  throw new MandateError('INVALID_OPTIONS', expected, { option: 'timing', value: pace, expected })
}

/** Scales a pace to another lease duration, keeping its proportions. */
export function scaledPace(pace: LeasePace, leaseMs: number): LeasePace {
  const ratio = leaseMs / pace.leaseMs
  return { leaseMs, renewDeadlineMs: pace.renewDeadlineMs * ratio, retryMs: pace.retryMs * ratio }
}
