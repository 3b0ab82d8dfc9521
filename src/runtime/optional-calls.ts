/**
 * The calls that a backend has only if its driver does. Each checks its arguments, and keeps the driver running until it
 * has the answer.
 */
import { checkCandidateId, checkElectionName } from '../contract/backend.ts'
import type {
  Backend,
  BackendDriver,
  Cancellable,
  Guarantee,
  OperatorAnswer,
  OperatorRequest,
  SessionTicket,
} from '../contract/backend.ts'
import type { ElectionList, ListOptions } from '../contract/election-list.ts'
import type { Memo } from '../contract/memo.ts'
import { MandateError } from '../errors.ts'
import type { Clock } from '../seams/clock.ts'
import { NoAnswer, requestWithin } from '../waiting/within.ts'
import type { OpenCalls } from './open-calls.ts'
import { askHolder } from './operator-request.ts'
import { closeThenRelease, type Reference } from './shared-resource.ts'

/** How long one request for a memo may take. */
const MEMO_MS = 5000

/** How a call gets at the driver, which starts on first use and stops after the last. */
export interface DriverAccess<G extends Guarantee> {
  /** The driver that was created last, which need not be running. */
  latest(): BackendDriver<G>
  /** @throws CLOSED once the backend has begun to close */
  acquire(o: Cancellable): Promise<Reference<BackendDriver<G>>>
  /** Like `acquire`, but it works for as long as `close()` waits for the users' work. */
  acquireUntilDrained(o: Cancellable): Promise<Reference<BackendDriver<G>>>
  /** Leaves the reference to the result of `open`, and releases it only if `open` fails. @throws CLOSED */
  keep<T>(o: Cancellable, open: (driver: Reference<BackendDriver<G>>) => Promise<T>): Promise<T>
}

type OptionalCalls = Pick<
  Backend,
  'releaseSession' | 'requestHandover' | 'listElections' | 'heldBack' | 'memo'
>

export function optionalCalls<G extends Guarantee>(
  backend: Backend<G>,
  access: DriverAccess<G>,
  calls: OpenCalls,
): OptionalCalls {
  const driver = access.latest()
  const takesRequests = backend.capabilities.operatorRequests === true && driver.requestHandover !== undefined
  return {
    ...(driver.releaseSession !== undefined && {
      releaseSession: (ticket, options) => calls.run(options, (o) => releaseSession(access, ticket, o)),
    }),
    ...(takesRequests && {
      requestHandover: (request, options) =>
        calls.run(options, (o) => requestHandover(backend, access, request, o)),
    }),
    ...(driver.listElections !== undefined && {
      listElections: (options = {}) =>
        calls.run(options, (o) => listElections(backend, access, { ...options, ...o })),
    }),
    ...(driver.heldBack !== undefined && { heldBack: (leaseMs) => access.latest().heldBack!(leaseMs) }),
    ...(driver.memo !== undefined && { memo: forwardedMemo(driver.memo, access, backend.env.clock) }),
  }
}

async function withDriver<Driver, T>(
  acquiring: Promise<Reference<Driver>>,
  use: (driver: Driver) => Promise<T> | T,
): Promise<T> {
  const driver = await acquiring
  try {
    return await use(driver.value)
  } finally {
    await driver.release()
  }
}

async function releaseSession<G extends Guarantee>(
  access: DriverAccess<G>,
  ticket: SessionTicket,
  o: Cancellable,
): Promise<'released' | 'gone'> {
  if (typeof ticket?.session !== 'string') {
    const message = 'the ticket names no session: pass the object that `session.ticket()` returned'
    throw new MandateError('INVALID_OPTIONS', message, { option: 'ticket' })
  }
  return (await withDriver(access.acquire(o), (driver) => driver.releaseSession?.(ticket, o))) ?? 'gone'
}

async function listElections<G extends Guarantee>(
  { capabilities }: Backend<G>,
  access: DriverAccess<G>,
  { election, prefix, rowsMax, ...o }: ListOptions,
): Promise<ElectionList> {
  if (election !== undefined) checkElectionName(election, capabilities)
  return withDriver(access.acquire(o), (driver) =>
    driver.listElections!({ election, prefix, rowsMax, signal: o.signal }),
  )
}

async function requestHandover<G extends Guarantee>(
  backend: Backend<G>,
  access: DriverAccess<G>,
  request: OperatorRequest,
  o: Cancellable,
): Promise<OperatorAnswer> {
  checkElectionName(request?.election, backend.capabilities)
  if (request.to !== null) checkCandidateId(request.to, 'to')
  const token: unknown = request.token
  // A token from JSON is a string, which would never equal the leader's token.
  if (typeof token !== 'bigint') {
    const message = `token is of type ${typeof token}: pass a bigint`
    throw new MandateError('INVALID_OPTIONS', message, {
      option: 'token',
      value: token,
      expected: 'a bigint',
    })
  }
  const ask = (asked: OperatorRequest, options: Cancellable): Promise<'told' | 'no-such-candidate'> =>
    withDriver(access.acquire(options), (driver) => {
      if (driver.requestHandover !== undefined) return driver.requestHandover(asked, options)
      const message = 'this backend cannot ask its leaders to resign'
      throw new MandateError('UNSUPPORTED', message, { feature: 'requestHandover' })
    })
  const { observer, leave } = await backend.shareObserver(o)
  try {
    return await askHolder(request, o, { observer, ask })
  } finally {
    await leave()
  }
}

interface MemoCall {
  readonly signal: AbortSignal
}

/** `offered` only tells which methods there are, because each start of the backend has a new driver. */
function forwardedMemo<G extends Guarantee>(offered: Memo, access: DriverAccess<G>, clock: Clock): Memo {
  // A job that `close()` waits for still has to record its end.
  const request = async <T>({ signal }: MemoCall, use: (memo: Memo, o: MemoCall) => Promise<T>): Promise<T> =>
    withDriver(access.acquireUntilDrained({ signal }), ({ memo }) => withTimeLimit(memo!, clock, signal, use))
  return {
    read: (election, o) => request(o, (memo, limited) => memo.read(election, limited)),
    write: (election, change, o) => request(o, (memo, limited) => memo.write(election, change, limited)),
    ...(offered.writeIfVacant !== undefined && {
      writeIfVacant: (election, change, o) =>
        request(o, (memo, limited) => memo.writeIfVacant!(election, change, limited)),
    }),
    ...(offered.onRelease !== undefined && {
      onRelease: (election, listener, o) =>
        access.keep(o, async (driver) => {
          const notices = await driver.value.memo!.onRelease!(election, listener, o)
          return {
            arrive: () => notices.arrive(),
            rank: () => notices.rank?.(),
            close: () => closeThenRelease(async () => notices.close(), driver),
          }
        }),
    }),
    ...(offered.watch !== undefined && {
      watch: (election, changed, o) =>
        withDriver(access.acquire(o), ({ memo }) => memo!.watch!(election, changed, o)),
    }),
    ...(offered.lostAt !== undefined && { lostAt: () => access.latest().memo!.lostAt!() }),
    ...(offered.retire !== undefined && {
      retire: (election, o) => request(o, (memo, limited) => memo.retire!(election, limited)),
    }),
  }
}

async function withTimeLimit<T>(
  memo: Memo,
  clock: Clock,
  ended: AbortSignal,
  use: (memo: Memo, o: MemoCall) => Promise<T>,
): Promise<T> {
  try {
    if (memo.hasTimeLimits === true) return await use(memo, { signal: ended })
    return await requestWithin(clock, { timeoutMs: MEMO_MS, signal: ended }, (signal) =>
      use(memo, { signal }),
    )
  } catch (error) {
    if (!(error instanceof NoAnswer) || ended.aborted) throw error
    const message = `the store gave ${error.message}, but may have carried out the request`
    throw new MandateError('TIMEOUT', message, { afterMs: error.afterMs })
  }
}
