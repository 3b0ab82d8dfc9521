/**
 * One campaign of `run`, from entering the election to the resignation. While it leads, it runs the command once, or
 * again according to `--restart`. The supervisor makes a new one each time, so no request or timer reaches the next.
 */
import type { LossReason } from '../../../contract/backend.ts'
import type { WinOptions } from '../../../election/candidate.ts'
import { isMandateError } from '../../../errors.ts'
import { formatDuration } from '../../../input/duration.ts'
import { machineDrain } from '../../../system/drain-folder.ts'
import { linkSignals } from '../../../waiting/abort.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import { outageListener, pauseUnless, winWithin } from './candidacy.ts'
import { withLeadership } from './command-environment.ts'
import { CommandRun, type CommandEnd, type CommandLeadership } from './command-run.ts'
import { Handover } from './handover.ts'
import { reportLeader, whyNotElected } from './leader-watch.ts'
import { startsAgain, type RestartPause, type ShortLeaderships } from './restart.ts'
import type { RunDeps } from './run-deps.ts'
import type { Ending } from './run-log.ts'
import type { RunPlan } from './run-plan.ts'
import type { WardenLink } from './warden-link.ts'

/** The time limit for a release. If the release does not finish, the successor waits for the lease. */
export const RESIGN_MAX_MS = 5000
/** The longest pause between two attempts to reach the store. It is short, because it counts against `--wait`. */
const OUTAGE_PAUSE_MS = 1000

/** What lasts from one campaign to the next. */
export interface CampaignDeps extends Omit<RunDeps, 'warden' | 'startWarden'> {
  /** Aborts when `run` is asked to stop. */
  readonly stop: AbortSignal
  readonly restartPause: RestartPause
  readonly short: ShortLeaderships
  /** Returns the warden, or a new one if it has died. */
  warden(): WardenLink
  commandStarts(): void
  commandEnded(end: CommandEnd, ranMs: number): void
  /** Resolves with undefined if the promise rejects, the limit passes, or the user sends a second stop signal. */
  readonly within: <T>(limitMs: number, promise: Promise<T>) => Promise<T | undefined>
}

export class Campaign {
  readonly #plan: RunPlan
  readonly #deps: CampaignDeps
  readonly #handover: Handover
  #commandRun: CommandRun | undefined
  #phase: 'campaigning' | 'leading' | 'resigning' = 'campaigning'
  #resignMs = 0
  /** The warden that knows how to release this leadership. */
  #informed: WardenLink | undefined

  constructor(plan: RunPlan, deps: CampaignDeps) {
    this.#plan = plan
    this.#deps = deps
    this.#handover = new Handover(plan, deps.log, ({ reason, why }) =>
      this.#commandRun?.handOver(reason, why),
    )
  }

  get commandRun(): CommandRun | undefined {
    return this.#commandRun
  }

  /** This stays true between two runs of the command. */
  get leads(): boolean {
    return this.#phase === 'leading'
  }

  /** Whether an operator has ended the leadership. */
  get wasHandedOver(): boolean {
    return this.#handover.cause !== undefined
  }

  /** How long the resignation took. */
  get resignMs(): number {
    return this.#resignMs
  }

  /** Resolves with how the leadership has ended, or with the exit code of `run` if it gives up without a command. */
  async run(waitedMs: number): Promise<CommandEnd | Ending> {
    const { log, once, stop, peerFailed } = this.#deps
    const { election, id } = this.#plan
    log.event({ event: 'campaigning', msg: `campaigning in '${election}' as ${id}` })
    try {
      const leadership = await this.#untilElected(waitedMs)
      if (leadership === 'stopped' && !stop.aborted) peerFailed.throwIfAborted()
      const skipped = await once?.decide(leadership)
      if (skipped !== undefined) return skipped
      if (leadership === 'stopped') return { is: 'stopped' }
      return await (leadership === 'not-elected' ? this.#notElected() : this.#leadAndResign(leadership))
    } finally {
      this.#handover.end()
    }
  }

  async #untilElected(waitedMs: number): Promise<CommandLeadership | 'stopped' | 'not-elected'> {
    const { wait = Infinity } = this.#plan
    const { delay, once, peerFailed } = this.#deps
    const { signal, unlink } = linkSignals([this.#deps.stop, peerFailed, once?.givenUp])
    delay.reason = undefined
    try {
      return await (wait === 0 ? this.#tryOnce(signal) : this.#wait(signal, Math.max(0, wait - waitedMs)))
    } catch (error) {
      if (signal.aborted) return 'stopped'
      throw error
    } finally {
      unlink()
    }
  }

  /** The campaign of `--wait 0s`. @throws the store's error if the leader cannot be determined */
  async #tryOnce(signal: AbortSignal): Promise<CommandLeadership | 'not-elected'> {
    const { candidate, delay } = this.#deps
    try {
      const attempt = await candidate.tryWin({ ...this.#listeners, signal })
      if (attempt.won) return attempt.leadership
      delay.reason = `'${attempt.leader.id}' leads`
    } catch (error) {
      if (!isMandateError(error, 'NOT_LEADER')) throw error
    }
    return 'not-elected'
  }

  async #wait(stop: AbortSignal, waitMs: number): Promise<CommandLeadership | 'not-elected'> {
    const { candidate, backend, once, quorum, log } = this.#deps
    const { election, id } = this.#plan
    // A drained or unhealthy host would never learn that the holder of an open run has died.
    const keepsWaiting = (): boolean => once?.awaitsRun === true && this.#whyNotCampaigning() === undefined
    // A driver that manages its own sessions throws BACKEND_UNAVAILABLE only if waiting does not help.
    const waitsForStore = this.#plan.backend.type !== 'module' || backend.reconnects === true
    const outages = { onOutage: outageListener(this.#deps), pauseMaxMs: OUTAGE_PAUSE_MS }
    const options = { ...this.#listeners, outages: waitsForStore ? outages : undefined }
    quorum.start()
    const unwatch = reportLeader({ backend, election, id, log })
    try {
      return await winWithin({ waitMs, keepsWaiting, stop }, (signal) =>
        candidate.win({ ...options, signal }),
      )
    } finally {
      unwatch()
      quorum.stop()
    }
  }

  get #listeners(): WinOptions {
    return {
      ...this.#handover.listeners,
      // A command must be dead before the leadership ends, and its end must be recorded before the release.
      onUnhealthy: (leadership) => {
        if (this.#commandRun !== undefined) this.#commandRun.unhealthy()
        else if (this.#phase !== 'resigning') leadership.end('unhealthy')
      },
    }
  }

  #whyNotCampaigning(): string | undefined {
    if (machineDrain().isDrained) return 'this machine is drained until `mandate undrain`'
    return this.#deps.candidate.health?.isHealthy === false ? 'the health check has not passed' : undefined
  }

  async #notElected(): Promise<Ending> {
    const { backend, delay } = this.#deps
    const { election, wait: waitMs = 0 } = this.#plan
    const reason =
      this.#whyNotCampaigning() ??
      (waitMs === 0 ? delay.reason : undefined) ??
      (await whyNotElected({ backend, election }, this.#deps.stop, delay.reason))
    const limit = waitMs === 0 ? '' : ` within ${formatDuration(waitMs)}`
    const why = `not elected${limit}${reason === undefined ? '' : `: ${reason}`}`
    return { code: exitCode.notElected, whose: 'mandate', why }
  }

  async #leadAndResign(leadership: CommandLeadership): Promise<CommandEnd> {
    const { log, once } = this.#deps
    const { token, rank } = leadership
    const mark =
      rank === undefined ? `token ${token}` : `rank ${rank.epoch}.${rank.slot}, which is not a fencing token`
    log.event({ event: 'elected', token, msg: `elected, ${mark}` })
    this.#phase = 'leading'
    const electedAtMs = performance.now()
    const end = await this.#lead(leadership)
    const warning = this.#deps.short.ended(
      end.is === 'lost' ? end.reason : undefined,
      performance.now() - electedAtMs,
      this.#plan.leaseMs,
    )
    if (warning !== undefined) log.warn('settings', warning)
    this.#phase = 'resigning'
    if (end.is === 'warden-lost') {
      const msg = `the warden ${end.reason}; its command was killed`
      log.event({ event: 'guard', level: 'error', token, reason: 'guard-lost', msg })
    }
    await once?.end(end, { isCancelled: this.#handover.wasRequested })
    const resigningAtMs = performance.now()
    await this.#resign(leadership, end)
    this.#resignMs = performance.now() - resigningAtMs
    return end
  }

  async #lead(leadership: CommandLeadership): Promise<CommandEnd> {
    const { failures, restartPause, stop, log, once } = this.#deps
    for (;;) {
      const startedAtMs = performance.now()
      failures.started()
      const end = await this.#runCommand(leadership)
      const ranMs = performance.now() - startedAtMs
      this.#deps.commandEnded(end, ranMs)
      const restarts =
        end.is === 'ended' &&
        end.byItself &&
        !stop.aborted &&
        !this.#handover.isDraining &&
        startsAgain(this.#plan.restart, end.exitCode)
      if (!restarts) {
        failures.interrupted()
        return end
      }
      if (end.exitCode === 0) failures.succeeded()
      else failures.failed(end.why)
      const pauseMs = restartPause.after(ranMs, end.exitCode)
      // With `--once-per` there is no standby, because the other hosts have exited.
      if (restartPause.keepsFailing && once === null) {
        const next = `resigning so that another replica can try, and campaigning again in ${formatDuration(pauseMs)}`
        log.warn('restart', `${end.why}, and keeps failing: ${next}`)
        return { is: 'keeps-failing', pauseMs }
      }
      log.note(`starting the command again in ${formatDuration(pauseMs)}`)
      const interrupted = linkSignals([stop, this.#handover.due, leadership.signal])
      await pauseUnless(interrupted.signal, pauseMs)
      interrupted.unlink()
      if (stop.aborted) return { is: 'stopped' }
      if (leadership.signal.aborted) return this.#lost(leadership, await leadership.lost)
      if (this.#handover.isDraining) return end
    }
  }

  #mustGiveUp(leadership: CommandLeadership): CommandEnd | undefined {
    if (this.#deps.candidate.health?.isHealthy === false) return this.#lost(leadership, 'unhealthy')
    const { cause } = this.#handover
    return cause && this.#lost(leadership, cause.reason)
  }

  #lost({ token }: CommandLeadership, reason: LossReason): CommandEnd {
    this.#deps.log.lost(token, reason, this.#handover.cause?.why)
    return { is: 'lost', reason }
  }

  async #runCommand(leadership: CommandLeadership): Promise<CommandEnd> {
    const { log } = this.#deps
    const warden = this.#deps.warden()
    await warden.ready()
    if (this.#deps.stop.aborted) return { is: 'stopped' }
    const lost = this.#mustGiveUp(leadership)
    if (lost !== undefined) return lost
    const command = withLeadership(this.#plan, leadership)
    this.#commandRun = new CommandRun({ ...this.#plan, leadership, warden, command, log })
    this.#deps.commandStarts()
    const running = this.#commandRun.run()
    if (this.#informed !== warden) void this.#planRelease(warden)
    this.#informed = warden
    const end = await running
    this.#commandRun = undefined
    return end
  }

  /** Tells the warden how to release the session if this process dies. */
  async #planRelease(warden: WardenLink): Promise<void> {
    const { backend } = this.#deps
    const { id, leaseMs, backend: description } = this.#plan
    if (description.type === 'memory' || backend.releaseSession === undefined) return
    // Sharing with the same id and lease returns the session that won the election.
    const share = await backend
      .share({ candidateId: id, leaseMs }, { signal: this.#deps.stop })
      .catch(() => undefined)
    const ticket = share?.session.ticket?.()
    if (ticket !== undefined) warden.send({ type: 'plan', plan: { backend: description, ticket, leaseMs } })
    await share?.leave({})
  }

  async #resign(leadership: CommandLeadership, end: CommandEnd): Promise<void> {
    // End the leadership with the actual reason, because the metrics count losses by reason.
    if (end.is === 'lost' && !this.wasHandedOver)
      leadership.end(end.reason === 'unhealthy' ? 'unhealthy' : 'expired')
    const { within } = this.#deps
    const to = this.#handover.cause?.to ?? null
    const answer = to === null ? undefined : await within(RESIGN_MAX_MS, leadership.transfer(to))
    await within(RESIGN_MAX_MS, leadership.resign())
    if (end.is === 'lost' && !this.wasHandedOver) return
    const transferred = answer === 'done' ? `handed over to '${to}'` : `resigned: '${to}' did not take over`
    const msg = to === null ? 'resigned' : transferred
    this.#deps.log.event({ event: 'resigned', token: leadership.token, msg })
  }
}
