import { grantorSilenceMs, holderValidityMs } from '../../src/lease/deadline.ts'
import type { Timing } from '../../src/lease/timing-rules.ts'

/** The limits and the cost of a timing. Round trips and disk writes add to each takeover. */
export interface TimingFigures {
  /** No shorter loss of contact ends a leadership: validity - 2 heartbeats, one before it and one after. */
  readonly toleratedOutageMs: number
  /** No shorter stall of the leader's event loop ends a leadership: validity - 1 heartbeat. */
  readonly toleratedStallMs: number
  /** The rate error of clocks, as a ratio, up to which two leaderships never overlap. */
  readonly toleratedDrift: number
  /**
   * How long an election has no leader if its leader and the Raft leader die together, and the next vote is not split.
   * `time`: the lease or the longest election timeout, whichever is longer, and one heartbeat. `token`: 2.5 heartbeats of
   * silence. A refused reconnect is faster.
   */
  readonly worstTakeoverMs: { readonly time: number; readonly token: number }
}

/** In token mode, a silence of this many heartbeats counts as evidence of death. */
const SUSPICION_HEARTBEATS = 2.5

export function deriveFigures(timing: Timing): TimingFigures {
  const { heartbeatMs, leaseMs, maxClockDrift, tickMs } = timing
  const validityMs = holderValidityMs(leaseMs, timing)
  const silenceMs = grantorSilenceMs(leaseMs, timing)
  return {
    toleratedOutageMs: validityMs - 2 * heartbeatMs,
    toleratedStallMs: validityMs - heartbeatMs,
    toleratedDrift: maxClockDrift,
    worstTakeoverMs: {
      time: Math.max(silenceMs, timing.electionTimeoutMs[1]) + heartbeatMs,
      token: SUSPICION_HEARTBEATS * heartbeatMs * (1 + maxClockDrift) + tickMs,
    },
  }
}

/** The derived figures as lines to print. */
export function formatFigures(timing: Timing): string {
  const figures = deriveFigures(timing)
  const rows: readonly (readonly [string, string])[] = [
    ['tolerated outage', ms(figures.toleratedOutageMs)],
    ['tolerated stall of the event loop', ms(figures.toleratedStallMs)],
    ['tolerated clock drift', `${Number((figures.toleratedDrift * 100).toPrecision(3))} %`],
    ['worst takeover, time mode', `${ms(figures.worstTakeoverMs.time)} + round trips`],
    ['worst takeover, token mode', `${ms(figures.worstTakeoverMs.token)} + round trips`],
  ]
  const width = Math.max(...rows.map(([label]) => label.length))
  return rows.map(([label, value]) => `${label.padEnd(width)}  ${value}`).join('\n')
}

function ms(value: number): string {
  return `${Math.round(value)} ms`
}
