/** Finds free ports on loopback. */
import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import type { Server } from 'node:net'
import { MandateError } from '../../../errors.ts'

/** Port 10080 is the highest one that `fetch` and browsers refuse to connect to. */
const lowest = 10_081
const triesMax = 200
/** The port that was tried last. Each process begins at a random one. */
let last: number | undefined

/**
 * Returns free ports. A port is not handed out again soon, because its process may start listening late or be stopped
 * for a while.
 *
 * The ports are below the kernel's ephemeral range. Otherwise a peer that keeps dialling another peer's unused port
 * could be assigned that very port as its source, and connect to itself.
 */
export async function freePorts(count: number): Promise<number[]> {
  const below = Math.min(firstEphemeral(), 32_768)
  const held: Server[] = []
  try {
    for (let tries = 0; held.length < count && tries < triesMax; tries++) {
      const server = await listen(below > lowest + 1000 ? nextPort(below) : 0)
      if (server !== undefined) held.push(server)
    }
    if (held.length < count) {
      const message = `fewer than ${count} ports are free on 127.0.0.1 between ${lowest} and ${below}`
      throw new MandateError('ADDRESS_IN_USE', message, { address: `127.0.0.1:${lowest}-${below}` })
    }
    return held.map(portOf)
  } finally {
    await Promise.all(held.map((server) => new Promise((resolve) => server.close(resolve))))
  }
}

function nextPort(below: number): number {
  last = last === undefined ? randomInt(lowest, below) : last + 1
  if (last >= below) last = lowest
  return last
}

function firstEphemeral(): number {
  try {
    return Number(readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8').split(/\s/)[0])
  } catch {
    // macOS uses IANA's ephemeral range.
    return 49_152
  }
}

function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.once('error', () => resolve(undefined))
    server.listen({ host: '127.0.0.1', port, exclusive: true }, () => resolve(server))
  })
}

function portOf(server: Server): number {
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : 0
}
