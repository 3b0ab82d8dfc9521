/**
 * Elections in Redis or Valkey, with the client that an application already has.
 *
 * @module
 */
import type { Backend, BackendCapabilities } from '../contract/backend.ts'
import {
  checkDatabase,
  databaseCapabilities,
  databaseRule,
  defineDatabase,
} from './database/define-database.ts'
import type { DatabaseOptions } from './database/define-database.ts'
import { Link } from './database/link.ts'
import type { OptionRule } from '../contract/option-problems.ts'
import { connect } from './redis/clients.ts'
import type { RedisDatabase } from './redis/clients.ts'
import { sentinelCount } from './redis/sentinels.ts'
import { RedisTable } from './redis/table.ts'

export type { IoRedis, NodeRedis, RedisDatabase } from './redis/clients.ts'

export interface RedisOptions extends DatabaseOptions {
  /**
   * The client of the application: a `Redis` or `Cluster` of `ioredis`, a client or cluster of `redis`, or a URL, which
   * needs `ioredis` to be installed. The backend opens two connections of its own beside it.
   */
  readonly database: RedisDatabase
  /** The prefix of all keys. It is written in braces, so that a cluster keeps them together. @default 'mandate' */
  readonly prefix?: string | undefined
}

export const redisCapabilities: BackendCapabilities = databaseCapabilities

const PREFIX: OptionRule = [
  (value: unknown) => typeof value === 'string' && /^[\w.:/-]{1,100}$/.test(value),
  'up to 100 letters, digits and . _ : / -',
]
const DATABASE = databaseRule(
  /^rediss?:\/\//,
  [
    ['duplicate', 'defineCommand'],
    ['duplicate', 'evalSha'],
  ],
  'a redis:// or rediss:// URL, or a client of ioredis or redis, which is not a pool; createSentinel needs redis 6 or newer',
)

/**
 * Does not connect yet.
 *
 * @throws INVALID_OPTIONS; when used: BACKEND_UNAVAILABLE, UNAUTHORIZED, FORBIDDEN, DUPLICATE_ID, …
 */
export function redis(options: RedisOptions): Backend {
  checkDatabase(options, { database: DATABASE, prefix: PREFIX })
  const { database, prefix = 'mandate' } = options
  const channel = `{${prefix}}:changes`
  return defineDatabase(options, ({ env, notices, leaseMs, connectMs }) => {
    const heard = (election: string): void => notices.received(election)
    const warn = (error: Error): void => env.report({ during: 'connecting to Redis', error })
    const open = async (o: { readonly signal: AbortSignal; readonly lost: () => void }) => {
      const connection = await connect({ database, channel, heard, warn, ...o })
      notices.arrive = true
      return connection
    }
    const hasSentinels = typeof database !== 'string' && sentinelCount(database) > 0
    const hint = hasSentinels ? 'the master and one of the listed sentinels must answer' : undefined
    const link = new Link({ clock: env.clock, notices, connectMs, hint, open })
    return new RedisTable({ link, env, prefix, channel, leaseMs })
  })
}
