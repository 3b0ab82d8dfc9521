import { MandateError, isMandateError, messageOf, shown, kindOf } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Random } from '../../seams/random.ts'
import type { BackgroundFailure } from '../../contract/backend.ts'
import { backOffMs } from '../../waiting/back-off.ts'
import { isTlsFailure } from '../../errors/kinds.ts'

const RETRY_FIRST_MS = 50
const RETRY_MAX_MS = 1000

/** True if the store refused the request for good. After any other error the request is repeated. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof MandateError)) return false
  return !(['BACKEND_UNAVAILABLE', 'TIMEOUT', 'PROTOCOL_ERROR', 'CANCELLED'] as const).some((code) =>
    isMandateError(error, code),
  )
}

/** True if the process lacks a right. */
export function isForbidden(error: unknown): boolean {
  return isMandateError(error, 'FORBIDDEN') || isMandateError(error, 'UNAUTHORIZED')
}

export function sessionGone(): MandateError<'BACKEND_UNAVAILABLE'> {
  return new MandateError(
    'BACKEND_UNAVAILABLE',
    'the store ended the session, or did not answer for its lease',
    {},
  )
}

/**
 * The pause before a failed call is repeated. It doubles each time and is partly random, so that processes do not retry
 * together.
 */
export function retryDelayMs(random: Random, tries: number): number {
  return backOffMs(random, tries + 1, RETRY_FIRST_MS, RETRY_MAX_MS)
}

/** All elections of one candidate share one session. */
export function twoLeases(id: string, leaseMs: number, other: number): MandateError<'INVALID_OPTIONS'> {
  return new MandateError(
    'INVALID_OPTIONS',
    `leaseMs is ${leaseMs}, but candidate '${id}' has a session with a lease of ${other} ms, which all its elections share; ` +
      'use the same lease, or another candidate id',
    { option: 'leaseMs', value: leaseMs, expected: String(other) },
  )
}

/** The report of a wait for another session with this candidate id, whose process may be dead. */
export function idInUse(id: string, waitMs: number, hint = ''): BackgroundFailure {
  const message = `another process has, or had, the id '${id}': waiting up to ${Math.ceil(waitMs / 1000)} s for its session to end. Each process needs an id of its own, also in another election${hint}`
  return { during: 'opening a session', activity: 'open-session', error: new Error(message) }
}

/** A driver in JavaScript may answer `false` for a lock that another one has. That is no win. @throws INVALID_OPTIONS */
export function checkToken(token: unknown): void {
  if (typeof token !== 'bigint' && !/^[1-9]\d*$/.test(String(token)))
    throw wrongAnswer('acquire', token, 'a bigint, and only once this session leads')
}

export function wrongAnswer(
  method: string,
  answer: unknown,
  expected: string,
): MandateError<'INVALID_OPTIONS'> {
  const got = Object(answer) === answer ? 'an object' : shown(answer)
  const message = `${method}() of the driver resolved with ${got}: expected ${expected}`
  return new MandateError('INVALID_OPTIONS', message, { option: method, expected })
}

/** An outage has many texts, and a record store may put a number or an id into each. */
const REPORTS_MAX = 5
/** After this time without a failure, each cause is reported again. */
const INCIDENT_GAP_MS = 600_000

/** Returns a filter that passes each distinct failure of a repeated call once, because an outage may end in a refusal. */
export function newFailures(clock: Clock): (error: unknown) => boolean {
  const told = new Set<string | undefined>()
  let failedAtMs = 0
  return (error) => {
    if (clock.monotonicMs() - failedAtMs > INCIDENT_GAP_MS) told.clear()
    failedAtMs = clock.monotonicMs()
    const kind = kindOf(error)
    // A connection fails with many different texts, which all mean the same.
    const isOfConnection = kind === 'unreachable' || kind === 'unknown-host' || isTlsFailure(kind)
    const key = isOfConnection ? kind : messageOf(error).replaceAll(/\d+/g, '')
    if (told.has(key) || told.size >= REPORTS_MAX) return false
    told.add(key)
    return true
  }
}
