/** The memory of a process does not grow with its activity, except for its log. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { readdirSync, statSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import { expect, test } from 'vitest'
import { raft } from '../../src/backends/raft.ts'
import { createElection } from '../../src/index.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

const cycles = 160
/** The stage would keep the reports of a busy machine, and the stack of each error holds its leadership. */
const quiet = { onBackgroundFailure: () => undefined }

/** Classes that have a queue, a timer, a wait or a connection. The entries of a log are plain objects and arrays. */
const kinds = [Map, Set, Promise, AbortSignal, Function, Error, Socket] as const

type Held = Readonly<Record<string, number>>

/** Runs the garbage collector first. */
function held(): Held {
  const objects = kinds.map((kind) => [kind.name, queryObjects(kind, { format: 'count' })] as const)
  return {
    ...Object.fromEntries(objects),
    files: readdirSync('/proc/self/fd').length,
    waits: process.getActiveResourcesInfo().length,
  }
}

test('campaigns, cancellations, observers, short-lived clients and broken connections leave no objects behind', async () => {
  const stage = new Loopback()
  const sockets = watchSockets()
  try {
    const ids = ['a', 'b', 'c'] as const
    const peers = await peerTable(...ids)
    const backends = await Promise.all(ids.map((id) => stage.peer(peers, id, quiet)))
    const logBytes = (): number =>
      ids.reduce((sum, id) => sum + statSync(join(stage.dataDir(id), 'log')).size, 0)
    // Created without the stage, because that keeps every backend.
    const newClient = () => raft({ peers, timing: 'fast', ...quiet })
    let client = newClient()
    stage.atEnd(() => client.close())

    const cycle = async (number: number): Promise<void> => {
      if (number % 8 === 0) {
        await client.close()
        client = newClient()
      }
      const name = `election-${number}`
      const others = backends[(number + 1) % 3]!
      const election = createElection({ name, backend: number % 2 === 0 ? client : backends[number % 3]! })
      const rival = createElection({ name, backend: others, candidate: { id: `rival-${number}` } })
      const watching = (async () => {
        for await (const state of rival.observe()) if (state.type === 'led' && number % 4 === 0) break
      })()
      const cancelled = new AbortController()
      const waiting = rival.campaign({ signal: cancelled.signal }).then(
        (leadership) => leadership.resign(),
        () => undefined,
      )
      if (number % 3 === 0) cancelled.abort()
      const leadership = await election.campaign()
      sockets.breakOne(number)
      if (number % 5 !== 0) await leadership.resign()
      await Promise.all([election.close(), waiting])
      await rival.close()
      await watching
    }

    for (let number = 1; number <= cycles / 4; number++) await cycle(number)
    const [before, heapBefore, logBefore] = [held(), process.memoryUsage().heapUsed, logBytes()]
    for (let number = 1; number <= cycles; number++) await cycle(cycles + number)

    // A closed client keeps the timer for its look-ups for 10 s. Counting blocks the event loop, and would delay that.
    await pause(11_000)
    const grown = (now: Held): string[] =>
      Object.keys(now)
        .filter((kind) => now[kind]! - before[kind]! >= cycles / 4)
        .map((kind) => `${kind}: ${before[kind]}, and ${now[kind]} after ${cycles} cycles`)
    // A connection that has just broken may not be replaced yet, or its end not be noticed.
    const isBack = (): true | undefined => (grown(held()).length === 0 ? true : undefined)
    await eventually('as little to be held as before', isBack, { withinMs: 30_000 }).catch(() => undefined)
    expect(grown(held())).toEqual([])
    // An entry takes about twice as much space in memory as on disk.
    const logGrowth = logBytes() - logBefore
    expect(logGrowth).toBeGreaterThan(0)
    expect(process.memoryUsage().heapUsed - heapBefore).toBeLessThan(5 * logGrowth + 2 ** 20)
  } finally {
    sockets.close()
    await stage.close()
  }
}, 300_000)

/** Records every connection that this process opens. */
function watchSockets(): { breakOne(number: number): void; close(): void } {
  const all = new Set<Socket>()
  const opened = (message: unknown): void => {
    const { socket } = message as { socket: Socket }
    all.add(socket)
    socket.once('close', () => all.delete(socket))
  }
  subscribe('net.client.socket', opened)
  return {
    breakOne: (number) => void [...all][number % Math.max(1, all.size)]?.resetAndDestroy(),
    close: () => void unsubscribe('net.client.socket', opened),
  }
}
