/** Hosted services refuse some commands, or allow them only outside of scripts. */
import type { Connection } from './clients.ts'
import { isRedisError, unlessRefused } from './failures.ts'
import { hashOf } from './script-cache.ts'
import { scripts } from './scripts.ts'

export interface Features {
  /** Where the replication id can be read, which changes with each restart and failover. */
  readonly identity: 'script' | 'command' | 'none'
  /** True if the server refuses INFO altogether, as under the ACL `+@all -@dangerous`. */
  readonly refusesInfo: boolean
  readonly time: 'script' | 'command'
  readonly canPublish: boolean
  /** False if EVALSHA is refused, as for a user who has only `+eval`. */
  readonly takesHashes: boolean
  /** See `evictionIn`. */
  readonly eviction: string | undefined
}

export const GRANT_INFO = 'grant this user the command INFO, with ACL SETUSER NAME +info'

export function identityIn(info: unknown): string | null {
  const id = /master_replid:(\w+)/.exec(String(info))?.[1]
  return id === undefined || /^0+$/.test(id) ? null : id
}

/** The eviction policy that applies according to `INFO memory`, or undefined if the server does not tell. */
export function evictionIn(info: unknown): string | undefined {
  return /^maxmemory:0\s*$/m.test(String(info))
    ? 'noeviction'
    : /maxmemory_policy:(\S+)/.exec(String(info))?.[1]
}

export async function featuresOf(
  open: Connection,
  keys: readonly string[],
  channel: string,
): Promise<Features> {
  const attempt = (script: string): Promise<unknown> => unlessRefused(open.run(script, keys, [channel]))
  const [time, info, published, outerInfo, memory, takesHashes] = await Promise.all([
    attempt(scripts.tryTime),
    attempt(scripts.tryInfo),
    attempt(scripts.tryPublish),
    unlessRefused(open.command('INFO', 'replication')),
    unlessRefused(open.command('INFO', 'memory')),
    open.runHash(hashOf(scripts.find), keys, []).then(
      () => true,
      (error: unknown) => isRedisError(error, 'unknown-script'),
    ),
  ])
  return {
    identity: identityIn(info) !== null ? 'script' : identityIn(outerInfo) !== null ? 'command' : 'none',
    refusesInfo: outerInfo === undefined,
    time: time === undefined ? 'command' : 'script',
    canPublish: published !== undefined,
    takesHashes,
    eviction: evictionIn(memory),
  }
}
