/** The `lookup` of sockets to stores. A name server that takes 5 s would use up the time limit of every connection. */
import dns, { type LookupAddress } from 'node:dns'
import { Socket, type LookupFunction } from 'node:net'
import { shuffled, type Random } from '../seams/random.ts'
import { systemRandom } from './random.ts'

/** An answer that took this long may have come too late for its attempt to connect. */
const SLOW_MS = 1000
/** Covers the pause before the next attempt. An older answer might lead to a store that has moved, and still runs. */
const KEPT_MS = 15_000

interface Answer {
  readonly address: string | LookupAddress[]
  readonly family: number | undefined
  readonly atMs: number
}

/** Gives a slow answer to the next attempts, too. */
export function keepingSlowAnswers(lookup: LookupFunction, nowMs = () => performance.now()): LookupFunction {
  const slow = new Map<string, Answer>()
  return (host, options, done) => {
    const [key, askedMs] = [JSON.stringify([host, options]), nowMs()]
    const kept = slow.get(key)
    if (kept !== undefined && askedMs - kept.atMs < KEPT_MS)
      return process.nextTick(done, null, kept.address, kept.family)
    lookup(host, options, (error, address, family) => {
      if (!error && nowMs() - askedMs >= SLOW_MS) slow.set(key, { address, family, atMs: nowMs() })
      else slow.delete(key)
      done(error, address, family)
    })
  }
}

/** Shuffles the addresses of the preferred family. */
export function inAnyOrder(lookup: LookupFunction, random: Random): LookupFunction {
  return (host, options, done) =>
    lookup(host, options, (error, found, family) => {
      if (error || typeof found === 'string') return done(error, found, family)
      const preferred = found.filter((address) => address.family === found[0]?.family)
      done(null, [...new Set([...shuffled(preferred, random), ...found])])
    })
}

/** Reads `dns.lookup` at each call, as `net.connect` does, because the application may have replaced it. */
export const storeLookup = keepingSlowAnswers((host, options, done) => dns.lookup(host, options, done))
/** For a name that may stand for all servers of a cluster. The first one may accept connections and hang. */
export const anyServerLookup = inAnyOrder(storeLookup, systemRandom())

/** For a client that calls `connect(port, host)` itself. */
export function storeSocket(): Socket {
  const socket = new Socket()
  const connect = socket.connect.bind(socket)
  return Object.assign(socket, {
    connect: (port: number | string, host?: string) =>
      host === undefined ? connect(String(port)) : connect({ port: Number(port), host, lookup: storeLookup }),
  })
}
