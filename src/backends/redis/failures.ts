/** Translates the errors of Redis. */
import { isError, MandateError, messageOf } from '../../errors.ts'

/** Looks for a word in the message, because errors of a script have their code in the middle. */
export function failureOf(error: unknown, prefix: string): unknown {
  if (error instanceof MandateError || !isError(error)) return error
  // `ioredis` says that no node answers, also if one has refused.
  const refusal: unknown = Reflect.get(error, 'lastNodeError')
  const isRefused = isError(refusal) && refusal.message.startsWith('ERR ')
  const message = messageOf(isRefused ? refusal : error)
  // `ioredis` 5 names the command, whose arguments may hold the password.
  Reflect.deleteProperty(error, 'command')
  const cause = { cause: error }
  if (/WRONGPASS|NOAUTH|invalid password|invalid username/.test(message))
    return new MandateError('UNAUTHORIZED', `Redis refuses the login: ${message}`, { reason: message }, cause)
  if (/NOPERM|No permissions|can't run this command/i.test(message)) {
    const rights = `~{${prefix}}:* &{${prefix}}:* +@hash +eval +publish +subscribe +time +info +select +ping`
    const ofCluster = /cluster/i.test(message) ? ' +cluster|slots +cluster|info' : ''
    const ofSentinel = /channel|psubscribe|sentinel/i.test(message)
      ? '. If this is a sentinel, see "Rights" in docs/redis.md'
      : ''
    return new MandateError(
      'FORBIDDEN',
      `${message}: give this user the rights \`${rights}${ofCluster}\`${ofSentinel}`,
      { reason: message },
      cause,
    )
  }
  if (/CROSSSLOT/.test(message))
    return wrong('a client whose keyPrefix has no braces: they decide where keys are', error)
  if (/MOVED|ASK /.test(message))
    return wrong(
      'a client for Redis Cluster, such as `new Cluster(…)` of ioredis: this server is a node of one. The commands take it from a module: see "Redis Cluster" in docs/redis.md',
      error,
    )
  const known = Object.entries(MEANINGS).find(([code]) => message.includes(code))?.[1]
  const meaning = known ?? (/^[A-Z]{3,} /.test(message) ? 'Redis refuses it' : 'Redis does not answer')
  // `ioredis` drops the reason that a server sends before it closes a new connection.
  const hint = /write EPIPE|^the connection was closed/.test(message) ? CLOSED_AT_ONCE : ''
  return new MandateError('BACKEND_UNAVAILABLE', `${meaning}: ${message}${hint}`, {}, cause)
}

const CLOSED_AT_ONCE =
  ' (Redis closes new connections at \'maxclients\', in protected mode, or if it expects TLS or client certificates: redis-cli shows why; see "TLS" in docs/redis.md)'

const SENTINEL =
  'this server is a sentinel, or has EVAL switched off. For Sentinel, pass a client: see "In the commands" in docs/custom-backend.md'

const MEANINGS = {
  READONLY:
    'this server is a replica, and only its master grants: connect to the master, or with the help of Sentinel',
  OOM: "the memory of Redis is full, so nobody can win: raise 'maxmemory'",
  "unknown command 'eval'": SENTINEL,
  'unknown command `eval`': SENTINEL,
  'No such master': 'the sentinel knows no master with this name: check the name',
  'no valid master node': 'the sentinels report that the master is down, or that a fail-over is under way',
  // The address of a node that was only found may belong to another Redis by now.
  'All sentinels are unreachable':
    'no listed sentinel names a master, and the backend asks no others: list them all, and check their password and TLS options',
  'Failed to refresh slots cache':
    'no start node answers, and the backend asks no others: list several, and check the TLS options in redisOptions',
}

function wrong(expected: string, cause: Error): MandateError<'INVALID_OPTIONS'> {
  const message = `${cause.message}: pass ${expected}`
  return new MandateError('INVALID_OPTIONS', message, { option: 'database', expected }, { cause })
}
