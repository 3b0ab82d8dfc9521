/**
 * Requests that say what their operator has seen, as the buttons of the dashboard do. The page may be minutes old, and
 * two colleagues may look at the same job. So every such request is refused if another operator has acted on the job
 * since. One that is about a run is also refused once that run has been replaced.
 */
import { actOf, lastActIn, withAct } from '../format/acts.ts'
import { activePause, controlsOf, isCancelled, isRunRequest, retryRequestIn } from '../format/controls.ts'
import {
  waitingTriggers,
  withPause,
  withResumption,
  withRetryRequest,
  withTrigger,
} from '../format/controls.ts'
import type { Controls, JobControls, TriggerTimes } from '../format/controls.ts'
import { hasSchedule, openKind, runIn, type RunKind, type StoredJob } from '../format/record.ts'
import { isSameAttempt, standingFailure, withDismissal, type AttemptName } from './dismissal.ts'
import { recordOf, type JobRecord, type ListedJob } from './public-record.ts'
import { whyNoRetry } from './retry.ts'

/** `lastAct` and `lastRequest` are those of `requestsOf()`, and `run` is the job's latest attempt. */
export type SeenRequest = {
  readonly lastAct: number
  /** The same for each copy of one request, so that a copy can learn that the request has been stored. */
  readonly requestId?: string | undefined
} & (
  | { readonly type: 'pause' | 'resume' }
  | { readonly type: 'retry' | 'dismiss' | 'cancel'; readonly run: AttemptName }
  | { readonly type: 'trigger' | 'withdraw'; readonly lastRequest: number }
)

export type RequestOutcome =
  | { readonly is: 'done' }
  /** `but` says what a colleague has done after that, who may have undone it. */
  | { readonly is: 'done-before'; readonly but?: string }
  /** `why` is the end of a sentence. */
  | { readonly is: 'refused'; readonly why: string }

const ACTS: Readonly<Record<string, string>> = {
  pause: 'paused the job',
  resume: 'resumed the job',
  retry: 'retried the job',
  dismiss: 'dismissed its failure',
  cancel: 'cancelled its run',
  trigger: 'asked for a new run',
  withdraw: 'withdrawn its request',
} satisfies Record<SeenRequest['type'], string>

export function requestsOf(
  stored: StoredJob,
  own: JobControls,
): Pick<ListedJob, 'lastAct' | 'lastRequest' | 'pending'> {
  const lastAct = lastActIn(own)?.at
  const lastRequest = lastRequestOf(stored, own)
  const pending = pendingRequest(stored, own)
  return {
    ...(lastAct !== undefined && { lastAct }),
    ...(lastRequest > 0 && { lastRequest }),
    ...(pending && { pending }),
  }
}

/** A trigger leaves the controls when its run has ended or was cancelled, so the record and a cancellation count too. */
function lastRequestOf(stored: StoredJob, own: JobControls): number {
  const ids = own.flatMap((entry) => (isRunRequest(entry) || entry.type === 'cancel' ? entry.id : []))
  return Math.max(runIn(stored, 'trigger').tick ?? 0, ...ids)
}

function pendingRequest(stored: StoredJob, own: JobControls): ListedJob['pending'] {
  const kind = stored.latest ?? 'tick'
  const { outcome, tick, attempt } = runIn(stored, kind)
  const retry = retryRequestIn(own)
  if (outcome === 'running' && isCancelled(own, kind, tick ?? 0)) return 'cancel'
  if (retry?.kind === kind && retry.tick === tick && retry.attempt === attempt) return 'retry'
  return waitingTriggers(own, stored).length > 0 ? 'trigger' : undefined
}

/** `done` means that the request may be stored now. */
export function outcomeOf(request: SeenRequest, stored: StoredJob, controls: Controls): RequestOutcome {
  const own = controlsOf(controls, stored.job)
  const earlier = actOf(own, request.requestId)
  const later = describeActAfter(earlier?.at ?? request.lastAct, own)
  if (earlier !== undefined) return { is: 'done-before', ...(later !== undefined && { but: later }) }
  const why = later ?? whyPointless(request, stored, own)
  return why === undefined ? { is: 'done' } : { is: 'refused', why }
}

function describeActAfter(atMs: number, own: JobControls): string | undefined {
  const act = lastActIn(own)
  if (act === undefined || act.at <= atMs) return undefined
  return `another operator has ${ACTS[act.verb] ?? 'acted on the job'} since`
}

/** Ticks and triggers matter only to the requests whose meaning they change. */
function whyPointless(request: SeenRequest, stored: StoredJob, own: JobControls): string | undefined {
  const pending = pendingRequest(stored, own)
  if ('run' in request) {
    const record = recordOf(stored, own)
    if (!isSameAttempt(record, request.run)) return MOVED_ON
    if (request.type === pending) return 'that has been requested already'
    if (request.type === 'cancel') return record.outcome === 'running' ? undefined : 'that run has ended'
    return request.type === 'retry' ? whyNoRetry(record) : whyNoDismissal(record)
  }
  if ('lastRequest' in request && lastRequestOf(stored, own) > request.lastRequest)
    return 'the job has had another request since'
  switch (request.type) {
    case 'trigger':
      return hasSchedule(stored) ? undefined : 'it is a job of run(), so no replica has its work at hand'
    case 'withdraw':
      return pending !== undefined && openKind(stored) === undefined ? undefined : 'a run has begun since'
    case 'pause':
      return activePause(own) === undefined ? undefined : 'the job is paused already'
    case 'resume':
      return activePause(own) === undefined ? 'the job is not paused' : undefined
  }
}

export const MOVED_ON = 'the job has run again since'

export function whyNoDismissal(record: JobRecord): string | undefined {
  if (record.outcome === 'running' || standingFailure(record) === undefined) return 'that run has not failed'
  return record.dismissedAt === undefined ? undefined : 'that failure has been dismissed already'
}

interface Times extends TriggerTimes {
  readonly nowMs: number
}

/** For a request that `outcomeOf()` accepts. */
export function withSeenRequest(
  controls: Controls,
  request: SeenRequest,
  stored: StoredJob,
  times: Times,
): Controls {
  const act = { job: stored.job, verb: request.type, requestId: request.requestId }
  return withAct(withEffect(controls, request, stored, times), act, times.nowMs)
}

function withEffect(
  controls: Controls,
  request: SeenRequest,
  stored: StoredJob,
  { minId, lostAt, nowMs }: Times,
): Controls {
  const { job } = stored
  const runOf = ({ tick, triggered }: AttemptName) =>
    ({ job, kind: triggered ? 'trigger' : 'tick', tick: tick ?? 0 }) as const
  switch (request.type) {
    case 'pause':
      return withPause(controls, job, nowMs)
    case 'resume':
      return withResumption(controls, job, nowMs)
    case 'trigger':
      return withTrigger(controls, stored, { minId, lostAt })
    case 'dismiss':
      return withDismissal(controls, job, request.run, nowMs)
    case 'retry':
      return withRetryRequest(controls, { ...runOf(request.run), attempt: request.run.attempt }, minId)
    case 'cancel':
      return withRunCancelled(controls, runOf(request.run), minId)
    case 'withdraw': {
      // A replica may be about to begin the run, so it is not enough to remove the request.
      const own = controlsOf(controls, job)
      const run =
        pendingRequest(stored, own) === 'retry'
          ? retryRequestIn(own)!
          : ({ job, kind: 'trigger', tick: waitingTriggers(own, stored).at(-1)!.id } as const)
      return withRunCancelled(controls, run, minId)
    }
  }
}

/**
 * Cancels one run, whereas `withCancellation` also withdraws every request of the job. A cancellation ends all triggered
 * runs up to its id, so that id has to stay below those that somebody else has asked for.
 */
function withRunCancelled(
  controls: Controls,
  { job, kind, tick }: { readonly job: string; readonly kind: RunKind; readonly tick: number },
  minId: number,
): Controls {
  const own = controlsOf(controls, job)
  const requests = own.filter(isRunRequest).map((entry) => {
    const run = entry.type === 'retry' ? entry : { kind: 'trigger', tick: entry.id }
    return { entry, run, isCancelled: run.kind === kind && run.tick <= tick }
  })
  const spared = requests.filter((each) => !each.isCancelled && each.run.kind === 'trigger')
  const lastId = Math.max(controls.lastId + 1, minId)
  const id = Math.min(lastId, ...spared.map(({ run }) => run.tick - 1))
  const earlier = own.find((entry) => entry.type === 'cancel')
  const replaced = new Set<unknown>([
    earlier,
    ...requests.flatMap((each) => (each.isCancelled ? each.entry : [])),
  ])
  const cancellation = {
    type: 'cancel',
    job,
    id,
    tick: kind === 'tick' ? tick : (earlier?.tick ?? null),
  } as const
  return { lastId, entries: [...controls.entries.filter((entry) => !replaced.has(entry)), cancellation] }
}
