// One process of a contender, whose callers take locks for as long as they are asked to.
import { openSync, closeSync, readSync, writeSync } from 'node:fs'
import { now, sleep } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'
import { contenders, type Contender } from './contenders.ts'
import type { Store } from './servers.ts'

export interface ProcessSettings {
  readonly store: Store
  readonly contender: string
  /** Has the build of Mandate. */
  readonly folder: string
}

/** The names from which all callers choose. The work adds to a counter for each of its names. */
interface Hot {
  readonly prefix: string
  readonly count: number
  /** A file of 32-bit integers. */
  readonly counters: string
}

export interface Load {
  readonly url: string
  readonly ms: number
  /** Each caller makes one call after the other. */
  readonly callers?: number
  /** Calls arrive at random, whether or not the earlier ones have ended, as the requests of a web service do. */
  readonly perSecond?: number
  /** Gives each caller a connection of its own, so that it stands for a replica. */
  readonly areReplicas?: boolean
  readonly workMs?: number
  readonly isFenced?: boolean
  /** How many names each call takes. @default 1 */
  readonly listOf?: number
  /** Without it, each call has new names. */
  readonly hot?: Hot | undefined
}

export interface Result {
  /** The calls that ended in time. */
  readonly calls: number
  /** Of each call, in ms. */
  readonly durations: number[]
  /** Until the work of each call began, in ms. */
  readonly waits: number[]
  /** How often a counter was increased. */
  readonly increments: number
  readonly cpuMs: number
}

const { store, contender, folder } = JSON.parse(process.argv[2]!) as ProcessSettings
const connections = new Map<string, Contender | Promise<Contender>>()
let names = 0

const newName = (): string => `order:${process.pid}:${names++}`

/** Draws `size` different numbers below `count`. */
function drawn(size: number, count: number): number[] {
  const numbers = new Set<number>()
  while (numbers.size < size) numbers.add(Math.floor(Math.random() * count))
  return [...numbers]
}

/** Reads a counter, and returns the function that writes it back increased. */
function increase(file: number, counter: number): () => void {
  const value = new Int32Array(1)
  readSync(file, value, 0, 4, 4 * counter)
  return () => void writeSync(file, Int32Array.of(value[0]! + 1), 0, 4, 4 * counter)
}

/** Also opens a session that has been closed while the other contenders had their turns. */
async function connect(url: string, replica: number): Promise<Contender> {
  const open = (): Contender | Promise<Contender> => contenders[store][contender]!(url, folder)
  const connected = await connections.getOrInsertComputed(`${replica} ${url}`, open)
  await connected.lock([newName()], () => Promise.resolve())
  return connected
}

/** Resolves with null if the contender cannot fence. */
async function run(load: Load): Promise<Result | null> {
  const { url, callers = 0, perSecond, workMs = 0, listOf = 1, hot } = load
  const count = load.areReplicas === true ? callers : 1
  const replicas = await Promise.all(Array.from({ length: count }, (_, replica) => connect(url, replica)))
  const locks = replicas.flatMap(({ lock, fenced }) => (load.isFenced === true ? (fenced ?? []) : lock))
  if (locks.length === 0) return null
  const file = hot && openSync(hot.counters, 'r+')
  const result = { calls: 0, durations: [] as number[], waits: [] as number[], increments: 0 }
  const [endMs, cpuBefore] = [now() + load.ms, process.cpuUsage()]

  const work = async (askedMs: number, counters: readonly number[]): Promise<void> => {
    result.waits.push(now() - askedMs)
    if (workMs === 0 || now() > endMs) return
    if (file === undefined) return void (await sleep(workMs))
    const writes = counters.map((counter) => increase(file, counter))
    await sleep(workMs)
    for (const write of writes) write()
    result.increments += writes.length
  }
  const call = async (caller: number): Promise<void> => {
    const counters = hot === undefined ? [] : drawn(listOf, hot.count)
    const wanted =
      hot === undefined ? Array.from({ length: listOf }, newName) : counters.map((each) => hot.prefix + each)
    const askedMs = now()
    await locks[caller % count]!(wanted.sort(), () => work(askedMs, counters))
    result.durations.push(now() - askedMs)
    if (now() < endMs) result.calls++
  }
  const keepCalling = async (caller: number): Promise<void> => {
    while (now() < endMs) await call(caller)
  }

  const calls = Array.from({ length: callers }, (_, caller) => keepCalling(caller))
  if (perSecond !== undefined)
    for (let atMs = now(); atMs < endMs; atMs -= (Math.log(1 - Math.random()) * 1000) / perSecond) {
      const leftMs = atMs - now()
      if (leftMs > 0) await sleep(leftMs)
      calls.push(call(0))
    }
  await Promise.all(calls)
  if (file !== undefined) closeSync(file)
  const { user, system } = process.cpuUsage(cpuBefore)
  return { ...result, cpuMs: (user + system) / 1000 }
}

serveTasks({ run })
