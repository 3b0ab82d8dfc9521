import { MandateError } from '../errors.ts'
import { joinProblems, unknownName } from '../errors/nearest-name.ts'
import { timingProblems } from './timing-rules.ts'
import type { Timing } from './timing-rules.ts'

export type { Timing } from './timing-rules.ts'

export type TimingPreset = 'fast' | 'default' | 'calm'

/** The name of a preset, or individual values. Omitted values come from the `default` preset. */
export type TimingInput = TimingPreset | Partial<Timing>

const CLOCKS = { maxClockDrift: 1e-3, tickMs: 1 } as const

/**
 * Use `fast` on one machine or rack, `default` in one data centre, and `calm` across regions or on overloaded machines.
 * The election timeout is an order of magnitude above the heartbeat (Dissertation §3.9).
 */
export const timingPresets: Readonly<Record<TimingPreset, Timing>> = {
  fast: { heartbeatMs: 50, electionTimeoutMs: [150, 300], leaseMs: 150, ...CLOCKS },
  default: { heartbeatMs: 100, electionTimeoutMs: [500, 1_000], leaseMs: 1_000, ...CLOCKS },
  calm: { heartbeatMs: 500, electionTimeoutMs: [3_000, 6_000], leaseMs: 10_000, ...CLOCKS },
}

/**
 * Returns the timing for the user's input.
 *
 * @throws INVALID_OPTIONS with every wrong value and its fix
 */
export function resolveTiming(input: TimingInput = 'default'): Timing {
  if (typeof input === 'string') {
    if (Object.hasOwn(timingPresets, input)) return timingPresets[input]
    throw invalid(input, [`timing '${String(input)}' is unknown: use fast, default, calm, or numbers in ms`])
  }
  if (typeof input !== 'object' || input === null || Array.isArray(input)) {
    throw invalid(input, [
      `timing is ${String(input)}: use fast, default, calm, or an object of numbers in ms`,
    ])
  }
  const known = Object.keys(timingPresets.default)
  const unknown = Object.keys(input).filter((key) => !known.includes(key))
  const given = Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined))
  const timing: Timing = { ...timingPresets.default, ...given }
  const problems = unknown.map((key) => unknownName('option', key, known, 'timing.'))
  problems.push(...timingProblems(timing))
  if (problems.length > 0) throw invalid(input, problems)
  return timing
}

function invalid(value: unknown, problems: readonly string[]): MandateError<'INVALID_OPTIONS'> {
  const expected = joinProblems(problems)
  return new MandateError('INVALID_OPTIONS', expected, { option: 'timing', value, expected })
}
