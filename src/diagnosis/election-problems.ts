/** Judges whether an election has the leader that it needs, and says what to do if not. */
import type { ElectionReport } from '../contract/cluster-report.ts'
import type { RunMark } from '../election/reports/run-mark.ts'
import { forceCommand } from '../election/reports/stuck-report.ts'
import { printable } from '../input/control-characters.ts'
import { roughDuration } from '../input/duration.ts'
import { formatName } from '../input/election-name.ts'
import { FINE, type Health } from '../observability/health-state.ts'
import type { CrashLoop } from './crash-loop.ts'
import type { ElectionFailure, StuckLeader } from './election-failures.ts'
import { forgetting, hasJustStopped, whyNotRun, type ListedMember } from './members.ts'
import { counted, DOCTOR, type Problem, type Remedy } from './problems.ts'
import { subjectBehind, titleOf, type KnownWork, type Subject } from './subjects.ts'

export interface JudgedElection extends ElectionReport {
  /** Present if an application lists the election as one of its loops. */
  readonly loop?: ListedMember
  /** Only the leaders of loops leave one, and it is read only while the election is vacant. */
  readonly mark?: RunMark | undefined
  readonly health: ElectionHealth
}

export interface ElectionHealth extends Health {
  /** Absent if the election is fine. With `work`, a failure report or a crash loop is the problem. */
  readonly cause?: 'work' | 'unknown' | 'no-winner' | 'no-replica' | 'unused'
}

/** An unhealthy candidate reports itself only after some seconds, and only if the store lets it. */
const CHECK_HEALTH =
  "If replicas are running, look for a failing health check in their logs, or in their sidecars'."

/**
 * An election needs a leader if it is a loop, if candidates wait for it, or if it has the name that the user has asked
 * about. Any other is simply idle, like that of a `tryLead()` between calls.
 */
export function electionHealth(
  election: Omit<JudgedElection, 'health'>,
  isNamed: boolean,
  nowMs: number,
): ElectionHealth {
  const { state, waiting, deadLeader, loop, mark } = election
  const stoppedAt = stopTimeOf(election)
  const failing = (cause: NonNullable<ElectionHealth['cause']>, reason: string) =>
    ({ state: 'failing', cause, reason }) as const
  if (state === 'led') return FINE
  if (state === 'unknown') return failing('unknown', 'has no known leader')
  if (hasJustStopped(stoppedAt, nowMs)) return FINE
  if (waiting.length > 0) return failing('no-winner', 'has candidates, but no leader')
  if (loop === undefined && !isNamed) return FINE
  if (deadLeader !== undefined)
    return failing('no-replica', `has no leader, because ${deadLeader} has stopped renewing its lease`)
  if (loop !== undefined || mark !== undefined) return failing('no-replica', whyNotRun(stoppedAt, nowMs))
  return failing('unused', 'has no leader, and no job or spread is stored under that name')
}

/** When the last leader of a vacant loop stopped by itself, in ms since 1970. */
export function stopTimeOf({ state, mark }: Pick<JudgedElection, 'state' | 'mark'>): number | undefined {
  return state === 'vacant' && mark?.is === 'stopped' ? mark.at : undefined
}

/** `canList` says whether `mandate status` works without a name. */
export function electionProblem(election: JudgedElection, canList: boolean): Problem {
  const { name, loop, health } = election
  const subject = loop ?? { kind: 'election', name: formatName(name) }
  return { ...about(subject, 'has no leader', health.reason ?? ''), ...remedyFor(election, canList) }
}

/** `headline` and `predicate` continue a sentence. */
function about(subject: Subject, headline: string, predicate: string) {
  return {
    kind: subject.kind,
    headline: `${subject.name} ${headline}`,
    description: `${titleOf(subject)} ${predicate}`,
  }
}

function remedyFor({ health, loop }: JudgedElection, canList: boolean): Remedy {
  if (health.cause === 'no-replica') {
    const advice = `No standby has taken over. Start a replica. ${CHECK_HEALTH}`
    return { advice, command: null, ...(loop && { alternative: forgetting(loop) }) }
  }
  if (health.cause !== 'unused') return DOCTOR
  const advice = `${CHECK_HEALTH} Also check the name, and that the backend URL has the application's prefix.`
  return canList
    ? { advice: `${advice} To list what is stored:`, command: 'mandate status' }
    : { advice, command: null }
}

export function failureProblem(failure: ElectionFailure, known: KnownWork, nowMs: number): Problem {
  const { election, replica, since } = failure
  const subject: Subject =
    failure.kind === 'abandoned' && failure.lock !== undefined
      ? { kind: 'lock', name: failure.lock, application: failure.application }
      : subjectBehind(election, known)
  const duration = roughDuration(Math.max(0, nowMs - since))
  const problem = (
    headline: string,
    predicate: string,
    advice: string,
    command: string | null = null,
  ): Problem => ({
    ...about(subject, headline, predicate),
    election,
    advice,
    command,
  })
  switch (failure.kind) {
    case 'failing':
    case 'loader':
      return problem(
        'keeps failing',
        `has had failing work on ${replica} for ${duration}: ${failure.error}`,
        `The log of ${replica} has the details. This clears once the work has run for a minute on any replica.`,
      )
    case 'unhealthy':
      return problem(
        'has no healthy candidate',
        `has no leader, and the health check of ${replica} has failed for ${duration}: ${failure.error}`,
        'Repair what the health check tests. A candidate takes over as soon as its check passes.',
      )
    case 'abandoned': {
      const work = failure.key === undefined ? 'work' : `the work of key '${failure.key}'`
      const what = subject.kind === 'job' ? 'its run' : 'it'
      return problem(
        'has old work that still runs',
        `has ${work} that still runs on ${replica}, although ${what} was abandoned ${duration} ago`,
        `Kill the process of ${replica}, because SIGTERM does not end such work. Until then it may run beside its successor, even in the same process, and only fenced writes are safe from it.`,
      )
    }
    case 'stuck': {
      const { key, token, canForce, isCommand } = failure
      const holding =
        key === undefined ? 'is held by work' : `has a slot that is held by the work of key '${key}'`
      return {
        ...problem(
          'has work that does not stop',
          `${holding} on ${replica}, which was told to stop ${duration} ago`,
          `No successor starts until it has ended. If it is stuck, ${wayOut(failure)}`,
          canForce ? printable(forceCommand(election, token)) : null,
        ),
        ...(canForce && { stuck: { election, token, replica, isCommand } }),
        ...(key !== undefined && { headline: `${key} of ${subject.name} does not stop` }),
      }
    }
  }
}

function wayOut({ replica, canForce, isCommand }: StuckLeader): string {
  if (isCommand === true)
    return canForce
      ? 'force the handover, which kills the command with SIGKILL:'
      : `kill the command on ${replica}.`
  return canForce
    ? `hand over while it still runs, and then kill the process of ${replica} to end it:`
    : `kill the process of ${replica}, because SIGTERM does not end such work.`
}

export function crashLoopProblem({ election, leaderships, replica }: CrashLoop): Problem {
  const name = formatName(election)
  return {
    kind: 'election',
    headline: `${name} keeps losing its leader`,
    description: `Election '${name}' has had ${counted(leaderships, 'leader')} in a row that lasted less than a minute`,
    advice: `Unless a deploy is under way, look for a crash in the log of ${replica}. This clears once a leader has lasted a minute.`,
    command: null,
  }
}
