/** What the supervisor of `run` works with. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import type { HealthWatch } from '../../../election/health/health.ts'
import type { Election } from '../../../index.ts'
import type { BackendDescription } from '../../../url/description.ts'
import type { SettingValues } from '../../config/settings.ts'
import type { QuorumWatch } from '../../diagnosis/quorum-watch.ts'
import type { SignalInbox } from '../../terminal/signals.ts'
import type { RunExclusivity } from './command-run.ts'
import type { OncePer } from './once-per.ts'
import type { RunLog } from './run-log.ts'
import type { WardenLink } from './warden-link.ts'
import type { CommandLine } from './warden-protocol.ts'

/** The settings of `run`, and the values derived from them. */
export interface RunPlan extends Omit<SettingValues, 'exclusivity'> {
  readonly election: string
  readonly id: string
  readonly exclusivity: RunExclusivity
  readonly leaseMs: number
  readonly graceMs: number
  readonly marginMs: number
  /** The part of `wait` that has passed before the first campaign. */
  readonly waitedMs: number
  /** With `--once-per`, `wait` is at least three leases. This is `--wait` as given, which limits an outage. */
  readonly storeWaitMs?: number | undefined
  readonly command: CommandLine
  readonly backend: BackendDescription
}

export interface RunDeps {
  readonly backend: Backend<Guarantee>
  /** The supervisor closes this election when it ends. */
  readonly election: Election<Guarantee>
  readonly warden: WardenLink
  /** Starts a warden in place of one that has died. */
  readonly startWarden: () => WardenLink
  readonly inbox: SignalInbox
  readonly log: RunLog
  /** Explains why no candidate can be elected. */
  readonly quorum: QuorumWatch
  /**
   * Null if there is no health check. The election does not get this watch, because it would release the leadership
   * immediately, whereas the command must be dead first.
   */
  readonly health: HealthWatch | null
  /** Aborts with the error that has stopped this process's embedded peer. */
  readonly peerFailed: AbortSignal
  readonly delay: Delay
  /** Null without `--once-per`. */
  readonly once: OncePer | null
}

/** The latest failure that has delayed the current campaign. It is shown when `--wait` runs out. */
export interface Delay {
  reason?: string | undefined
}
