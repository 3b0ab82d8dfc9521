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
  readonly options: { autoResubscribe?: boolean }
  readonly stream?: { setKeepAlive(isOn: boolean, idleMs: number): unknown }
  on(event: 'ready' | 'error', listener: (error: unknown) => void): unknown
}

/** Private members of the client, so each of them may be absent. */
interface Internals {
  readonly connector?: {
    readonly failoverDetector?: {
      readonly sentinels?: readonly { readonly client: Sentinel }[]
    }
  }
}

const FORBIDDEN =
  'a sentinel refuses SUBSCRIBE, so a fail-over goes unnoticed, and two may lead. Give its user +subscribe &+switch-master'
const UNAUTHORIZED =
  'a sentinel refuses the login, so it reports no fail-over. Start this process with the new password'
/** Firewalls forget idle connections, and version 5 of the client waits for two hours. */
const KEEP_ALIVE_MS = 10_000

/**
 * Repeats the subscription to fail-overs. The client hides a refusal, and gives up on a sentinel that starts late.
 * Calls `lost` if all sentinels that run refuse the login, because the master may be replaced unnoticed.
 */
export function subscribeToSentinels(redis: object, warn: (error: Error) => void, lost: () => void): void {
  const sentinels = (redis as Internals).connector?.failoverDetector?.sentinels ?? []
  const warnings = new Set<string>()
  const unheard = new Map<Sentinel, 'refuses' | 'is down'>()
  const warnOnce = (text: string): void => {
    if (!warnings.has(text)) warn(new MandateError('INVALID_OPTIONS', text, { option: 'database' }))
    warnings.add(text)
  }
  for (const { client } of sentinels) {
    const failed = (error: unknown): void => {
      if (String(error).includes('NOPERM')) return warnOnce(FORBIDDEN)
      const refuses = /WRONGPASS|NOAUTH/.test(String(error))
      if (refuses) warnOnce(UNAUTHORIZED)
      if (refuses || !unheard.has(client)) unheard.set(client, refuses ? 'refuses' : 'is down')
      if (unheard.size === sentinels.length && [...unheard.values()].includes('refuses')) lost()
    }
    const subscribe = (): void => {
      client.stream?.setKeepAlive(true, KEEP_ALIVE_MS)
      client.subscribe('+switch-master').then(() => unheard.delete(client), failed)
    }
    // Version 5 does not catch a refusal of its own attempt, which would end the process.
    client.options.autoResubscribe = false
    client.on('error', failed)
    client.on('ready', subscribe)
    subscribe()
  }
}
