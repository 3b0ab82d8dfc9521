/** The sentinels of a client of `ioredis`. */
import { MandateError } from '../../errors.ts'

/** `ioredis` waits longer for a silent sentinel than an attempt may take. So the next attempt begins at the next one. */
export function sentinelsAfter(attempts: number, { options }: { readonly options?: object }): object {
  const all: unknown = Reflect.get(options ?? {}, 'sentinels')
  if (!Array.isArray(all)) return {}
  const first = attempts % all.length
  return { sentinels: [...all.slice(first), ...all.slice(0, first)] }
}

interface Sentinel {
  subscribe(channel: string): Promise<unknown>
  on(event: 'ready', listener: () => void): unknown
}

/** Private members of the client, so each of them may be absent. */
interface Internals {
  readonly connector?: {
    readonly failoverDetector?: {
      readonly sentinels?: readonly { readonly client?: Sentinel }[]
    }
  }
}

const FORBIDDEN =
  'a sentinel refuses SUBSCRIBE, so a fail-over goes unnoticed, and two may lead. Give its user +subscribe &+switch-master'

/** Repeats the subscription to fail-overs. The client hides a refusal, and gives up on a sentinel that starts late. */
export function subscribeToSentinels(redis: object, warn: (error: Error) => void): void {
  let isWarned = false
  const failed = (cause: unknown): void => {
    if (isWarned || !String(cause).includes('NOPERM')) return
    isWarned = true
    warn(new MandateError('INVALID_OPTIONS', FORBIDDEN, { option: 'database' }, { cause }))
  }
  for (const { client } of (redis as Internals).connector?.failoverDetector?.sentinels ?? []) {
    const subscribe = (): void => void client?.subscribe('+switch-master').catch(failed)
    client?.on('ready', subscribe)
    subscribe()
  }
}
