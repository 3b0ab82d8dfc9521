/** What a button asks for, and how that is written in the query of its request. */
import { describeSubject, type Subject } from '../../diagnosis/subjects.ts'
import type { SeenRequest } from '../../jobs/operations/seen-request.ts'

export type JobAction = { readonly name: string; readonly job: string } & SeenRequest

export interface HandOverAction {
  /** `force` does not wait for stuck work, and `stop` ends the run of a crontab's command, which has no successor. */
  readonly type: 'hand-over' | 'force' | 'stop'
  readonly name: string
  /** Of the leadership that the operator has seen. */
  readonly token: string
  /** The next leader, or null for any standby. */
  readonly to: string | null
}

export type Action = JobAction | HandOverAction

/** The script adds `request-id` when the button is pressed, and `to` if the operator chooses a successor. */
export function queryOf(action: Action): URLSearchParams {
  const query = new URLSearchParams({ action: action.type, name: action.name })
  if ('token' in action) query.set('if-token', action.token)
  if (!('job' in action)) return query
  query.set('job', action.job)
  if ('run' in action) for (const key of RUN_KEYS) query.set(key, String(action.run[key]))
  if ('lastRequest' in action) query.set('last-request', String(action.lastRequest))
  query.set('last-act', String(action.lastAct))
  return query
}

const RUN_KEYS = ['tick', 'attempt', 'triggered'] as const
const WHOLE_NUMBER = /^\d{1,16}$/

/** Undefined if a part is missing. A request without its condition is never carried out unconditionally. */
export function actionIn(query: URLSearchParams): Action | undefined {
  const field = (key: string): string => query.get(key) ?? ''
  const numberIn = (key: string) => (WHOLE_NUMBER.test(field(key)) ? Number(field(key)) : undefined)
  const [type, name, job, token] = [field('action'), field('name'), field('job'), field('if-token')]
  if (type === 'hand-over' || type === 'force' || type === 'stop') {
    const to = type === 'hand-over' ? field('to') || null : null
    return /^\d{1,39}$/.test(token) ? { type, name, token, to } : undefined
  }
  const [lastAct, requestId] = [numberIn('last-act'), field('request-id')]
  if (lastAct === undefined || !/^\w{0,32}$/.test(requestId)) return undefined
  const seen = { name, job, lastAct, requestId: requestId || undefined }
  if (type === 'pause' || type === 'resume') return { type, ...seen }
  if (type === 'trigger' || type === 'withdraw') {
    const lastRequest = numberIn('last-request')
    return lastRequest === undefined ? undefined : { type, ...seen, lastRequest }
  }
  const [tick, attempt, triggered] = [numberIn('tick'), numberIn('attempt'), field('triggered')]
  if (tick === undefined || attempt === undefined || !/^(true|false)$/.test(triggered)) return undefined
  const run = { tick, attempt, triggered: triggered === 'true' }
  return type === 'retry' || type === 'dismiss' || type === 'cancel' ? { type, ...seen, run } : undefined
}

const ELECTION_VERBS = { 'hand-over': 'hand over', force: 'force a handover of', stop: 'stop the command of' }

/** For the log, as in `retry job 'report' of 'shop'`. */
export function describeAction(action: Action, subject: Subject): string {
  if ('token' in action) {
    const isTakenAway = subject.kind === 'lock' && action.type === 'hand-over'
    const verb = isTakenAway ? 'take away' : ELECTION_VERBS[action.type]
    const election = subject.kind === 'election' ? '' : `election '${action.name}', `
    const to = action.to === null ? '' : ` to '${action.to}'`
    return `${verb} ${describeSubject(subject)} (${election}token ${action.token})${to}`
  }
  const verb = action.type === 'withdraw' ? 'withdraw the request for' : action.type
  const job = `${verb} ${describeSubject(subject)}`
  if (!('run' in action)) return job
  const tick = new Date(action.run.tick ?? 0).toJSON()
  return `${job} (tick ${tick}, attempt ${action.run.attempt})`
}

/** The store forgets the name of a lock with its release, and the hash that remains means nothing to an operator. */
export function mentionOf(action: Action, { kind, name }: Subject): string {
  return kind === 'lock' && name === action.name ? 'that lock' : `'${name}'`
}

/** What the operator reads afterwards. It says only what was requested, because the tables show what has become of it. */
export function describeResult(action: Action, target: Subject): string {
  const subject = mentionOf(action, target)
  const handover =
    target.kind === 'lock'
      ? `The holder of ${subject} was asked to release it`
      : `The leader of ${subject} was asked to resign`
  const results: Readonly<Record<Action['type'], string>> = {
    retry: `The retry of ${subject} was requested.`,
    dismiss: `The failure of ${subject} was dismissed.`,
    pause: `Job ${subject} was paused. Its ticks are skipped, but triggers still run it.`,
    resume: `Job ${subject} was resumed.`,
    cancel: `The run of ${subject} was asked to stop.`,
    trigger: `A new run of ${subject} was requested.`,
    withdraw: `The request to run ${subject} was withdrawn.`,
    'hand-over': `${handover}.`,
    force: `${handover} without waiting for its work.`,
    stop: `The run of ${subject} was asked to stop.`,
  }
  return results[action.type]
}
