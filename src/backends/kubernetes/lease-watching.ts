/** Follows one Lease through a watch of the API server. Reports once if watching is forbidden. */
import type { Readable } from 'node:stream'
import type { BackendEnv } from '../../contract/backend.ts'
import { exponentialMs } from '../../waiting/back-off.ts'
import { pause } from '../../waiting/pause.ts'
import type { Timer } from '../../seams/clock.ts'
import { between } from '../../seams/random.ts'
import { ApiFailure } from './api-failure.ts'
import type { LeaseRequests } from './lease-requests.ts'
import type { KubernetesObject, LeaseVersion } from './lock-format.ts'
import { jsonIn } from '../../clients/foreign-data.ts'

interface Watching {
  readonly requests: LeaseRequests
  readonly env: BackendEnv
  readonly lease: string
  /** How long a watch may be silent before it is reopened. */
  silenceMs(): number
  readonly signal: AbortSignal
  /** Called with the current Lease, or with its last state if it was deleted. */
  onEvent(object: KubernetesObject, event: 'changed' | 'deleted'): void
}

export interface LeaseWatch extends Watching {
  readonly from: LeaseVersion
  /** The poll interval if watching is forbidden, in ms. The back-off after failures grows to twice this. */
  readonly retryMs: number
  /** An event may have been missed, so the listener has to read. */
  lost(): void
}

/**
 * We ask the server to end each watch after a random time in this range, so that watches spread over its replicas.
 */
const TIMEOUT_SECONDS = [300, 600] as const

const MAX_LINE_BYTES = 1024 * 1024

const FIRST_PAUSE_MS = 250

/** A watch that ends sooner than this without any event counts as failed, because something is cutting it off. */
const SHORTEST_MS = 1000

type WatchEnd = 'ended' | 'expired' | 'forbidden' | 'failed'

/** Never resolves. Rejects with the reason of the signal. */
export async function watchLease(watch: LeaseWatch): Promise<never> {
  const { env, signal, retryMs } = watch
  const reports = new Set<WatchEnd>()
  let from = watch.from
  let failures = 0
  for (;;) {
    const end = await oneWatch(watch, from, {
      at: (version) => {
        from = version
        failures = 0
        reports.delete('failed')
      },
      // Report each kind of error only once, because the candidate falls back to polling and keeps working.
      report: (kind, error) => {
        if (!reports.has(kind)) env.report({ during: `watch of lease ${watch.lease}`, error })
        reports.add(kind)
      },
    })
    signal.throwIfAborted()
    if (end === 'ended') {
      await pause(env.clock, between(env.random, 0, 50), signal)
      continue
    }
    // The server may have forgotten the events after `from`, so the next watch starts from the current state.
    from = null
    failures++
    watch.lost()
    const soonMs = exponentialMs(failures + 1, FIRST_PAUSE_MS, 2 * retryMs)
    await pause(env.clock, between(env.random, 0.8, 1.2) * (end === 'forbidden' ? retryMs : soonMs), signal)
  }
}

/** Follows the Lease from its present state, until the first problem or the end of the stream. Reports nothing. */
export async function watchLeaseOnce(watch: Watching): Promise<void> {
  await oneWatch(watch, null, { at: () => undefined, report: () => undefined })
}

interface WatchEvents {
  at(version: string): void
  report(kind: WatchEnd, error: unknown): void
}

async function oneWatch(watch: Watching, from: LeaseVersion, on: WatchEvents): Promise<WatchEnd> {
  const { requests, env, lease, signal } = watch
  const query = {
    timeoutSeconds: String(Math.floor(between(env.random, ...TIMEOUT_SECONDS))),
    ...(from === null ? {} : { resourceVersion: from }),
  }
  let stream: Readable
  try {
    stream = await open(watch, query)
  } catch (error) {
    if (signal.aborted) return 'failed'
    const status = error instanceof ApiFailure ? error.status : 0
    if (status === 410) return 'expired'
    const end = status === 403 ? 'forbidden' : 'failed'
    on.report(end, requests.translateError(error, 'watch', lease))
    return end
  }
  const listen = (): Timer => env.clock.setTimer(watch.silenceMs(), () => stream.destroy())
  const sinceMs = env.clock.monotonicMs()
  let quiet = listen()
  let isSilent = true
  try {
    for await (const line of linesOf(stream)) {
      isSilent = false
      quiet.cancel()
      quiet = listen()
      const end = handle(watch, line, on.at)
      if (end !== undefined) return end
    }
    return isSilent && env.clock.monotonicMs() - sinceMs < SHORTEST_MS ? 'failed' : 'ended'
  } catch {
    // The watch was cut off, or was silent for too long.
    return 'failed'
  } finally {
    quiet.cancel()
    stream.destroy()
  }
}

/**
 * Opens the stream with a time limit, because a load balancer may accept the connection and never answer. `signal`
 * still ends the stream afterwards.
 */
async function open(watch: Watching, query: Readonly<Record<string, string>>): Promise<Readable> {
  const { requests, env, lease, signal } = watch
  const over = new AbortController()
  const end = (): void => over.abort()
  const unlisten = (): void => signal.removeEventListener('abort', end)
  signal.throwIfAborted()
  signal.addEventListener('abort', end)
  const limit = env.clock.setTimer(watch.silenceMs(), end)
  try {
    return (await requests.stream(lease, query, over.signal)).once('close', unlisten)
  } catch (error) {
    unlisten()
    throw error
  } finally {
    limit.cancel()
  }
}

/** Handles one event, and returns undefined if the watch should continue. */
function handle(watch: Watching, line: string, at: (version: string) => void): WatchEnd | undefined {
  const event = jsonIn(line) as { readonly type?: unknown; readonly object?: unknown } | undefined
  if (event === undefined) return 'failed'
  const object = (event.object ?? {}) as KubernetesObject & { readonly code?: unknown }
  if (event.type === 'ERROR') return object.code === 410 ? 'expired' : 'failed'
  const version = object.metadata?.resourceVersion
  if (typeof version === 'string') at(version)
  if (event.type === 'ADDED' || event.type === 'MODIFIED') watch.onEvent(object, 'changed')
  if (event.type === 'DELETED') watch.onEvent(object, 'deleted')
  return undefined
}

async function* linesOf(stream: Readable): AsyncGenerator<string> {
  let rest = ''
  stream.setEncoding('utf8')
  for await (const chunk of stream as AsyncIterable<string>) {
    rest += chunk
    for (let end = rest.indexOf('\n'); end >= 0; end = rest.indexOf('\n')) {
      const line = rest.slice(0, end).trim()
      rest = rest.slice(end + 1)
      if (line !== '') yield line
    }
    if (rest.length > MAX_LINE_BYTES)
      throw new ApiFailure(0, `a watch event has more than ${MAX_LINE_BYTES} bytes`)
  }
}
