/** The `lookup` of sockets to stores. A name server that takes 5 s would use up the time limit of every connection. */
import dns from 'node:dns'
import { isIP, Socket, type LookupFunction } from 'node:net'
import { shuffled, type Random } from '../seams/random.ts'
import { systemClock } from './clock.ts'
import { systemRandom } from './random.ts'
import { freshOrLast, remembering, sharedLookup, type Lookup } from './resolver.ts'

/** Asks as `net.connect` does, and through a `dns.lookup` that the application has replaced. */
const getAddresses: Lookup = (host, done) =>
  dns.lookup(host, { all: true, hints: process.platform === 'win32' ? 0 : dns.ADDRCONFIG }, (error, all) =>
    done(error, error ? [] : all.map(({ address }) => address)),
  )

let resolve: Lookup | undefined
const resolveStore: Lookup = (host, done) =>
  (resolve ??= freshOrLast(systemClock(), remembering(sharedLookup(getAddresses))))(host, done)

/** With `random`, the addresses of the preferred family come in any order. */
export function socketLookup(lookup: Lookup, random?: () => Random): LookupFunction {
  return (host, options, done) =>
    lookup(host, (error, ips) => {
      if (error) return done(error, '')
      const found = ips.map((address) => ({ address, family: isIP(address) }))
      const preferred = found.filter(({ family }) => family === (options.family || found[0]?.family))
      const [first, ...others] = random === undefined ? preferred : shuffled(preferred, random())
      if (first === undefined) return dns.lookup(host, options, done)
      if (options.all !== true) return done(null, first.address, first.family)
      const rest = options.family ? [] : found.filter(({ family }) => family !== first.family)
      done(null, [first, ...others, ...rest])
    })
}

export const storeLookup = socketLookup(resolveStore)
/** For a name that may stand for all servers of a cluster. The first one may accept connections and hang. */
export const anyServerLookup = socketLookup(resolveStore, systemRandom)

/** For a client that calls `connect(port, host)` itself. */
export function storeSocket(): Socket {
  const socket = new Socket()
  const connect = socket.connect.bind(socket)
  return Object.assign(socket, {
    connect: (port: number | string, host?: string) =>
      host === undefined ? connect(String(port)) : connect({ port: Number(port), host, lookup: storeLookup }),
  })
}
