// The loads under which locks are measured, and how the contenders take turns at one.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { median } from '../harness/figures.mjs'
import { temporaryFolder, type startWorker } from '../harness/processes.mjs'
import type { Load, Result } from './process.ts'

/** The processes of one contender. */
export type Fleet = readonly Awaited<ReturnType<typeof startWorker>>[]

export interface Scenario extends Omit<Load, 'url' | 'ms' | 'hot'> {
  readonly processes: number
  /** How many names all callers choose from. Without it, each call has new ones. */
  readonly hotNames?: number
}

export interface Pace {
  readonly rounds: number
  readonly turnMs: number
}

export const PROCESSES = 4
/** A contender whose last callers wait for this long gets only one turn. */
const SLOW_MS = 2000

export const ONE: Scenario = { processes: 1, callers: 1 }
export const MANY: Scenario = { processes: 1, callers: 64 }
export const MANY_AT_WORK: Scenario = { ...MANY, workMs: 5 }
export const AT_RANDOM: Scenario = { processes: 1, perSecond: 500 }
export const REPLICAS = { processes: PROCESSES, callers: 3, areReplicas: true } satisfies Scenario
export const HOT: Scenario = { processes: PROCESSES, callers: 8, workMs: 1, hotNames: 1 }
export const HOT_AND_FENCED: Scenario = { ...HOT, isFenced: true }
export const HOT_AND_LONG: Scenario = { ...HOT, callers: 2, workMs: 50 }
/** A lock is rarely held when it is asked for, but another process has usually just released it. */
export const SHARED = { ...HOT, callers: 1, hotNames: 100 } satisfies Scenario
export const FREE_LIST = { ...ONE, listOf: 5 } satisfies Scenario
export const TRANSFERS: Scenario = { ...HOT, callers: 2, listOf: 2, hotNames: 10 }

const counters = join(temporaryFolder(), 'counters')
let hotTurns = 0

const sum = (values: Iterable<number>): number => Iterator.from(values).reduce((all, each) => all + each, 0)

/** Resolves with undefined if the contender cannot do this. @throws if two holders have overlapped */
export async function turn(fleet: Fleet, url: string, scenario: Scenario, ms: number) {
  const { processes, hotNames: count = 0, ...calling } = scenario
  writeFileSync(counters, new Int32Array(count))
  const hot = count > 0 ? { prefix: `hot:${hotTurns++}:`, count, counters } : undefined
  const load: Load = { ...calling, url, ms, hot }
  const results = (await Promise.all(
    fleet.slice(0, processes).map(({ ask }) => ask('run', load)),
  )) as (Result | null)[]
  if (!results.every((result) => result !== null)) return undefined
  const total = (key: 'calls' | 'increments' | 'cpuMs'): number => sum(results.map((each) => each[key]))
  if (sum(new Int32Array(Uint8Array.from(readFileSync(counters)).buffer)) !== total('increments'))
    throw new Error('a counter has lost an increment')
  const waits = results.flatMap((each) => each.waits)
  return {
    calls: total('calls'),
    perSecond: (1000 * total('calls')) / ms,
    callMs: median(results.flatMap((each) => each.durations)) as number,
    waitMs: median(waits) as number,
    longestWaitMs: waits.reduce((longest, each) => Math.max(longest, each), 0),
    cpuMs: total('cpuMs') / waits.length,
  }
}

export type Figures = NonNullable<Awaited<ReturnType<typeof turn>>>

/**
 * The contenders take turns, so that whatever else the machine does affects them alike. Resolves with the medians of
 * each, or with undefined for one that cannot do this.
 */
export async function contest(
  fleets: readonly Fleet[],
  url: string,
  scenario: Scenario,
  { rounds, turnMs }: Pace,
) {
  const turns = fleets.map((): Figures[] => [])
  // This only opens the connections.
  for (const fleet of fleets) await turn(fleet, url, { ...scenario, hotNames: 0, workMs: 0 }, 100)
  for (let round = 0; round < rounds; round++)
    for (const [index, own] of turns.entries()) {
      if (own.some(({ longestWaitMs }) => longestWaitMs >= SLOW_MS)) continue
      const figures = await turn(fleets[index]!, url, scenario, turnMs)
      if (figures !== undefined) own.push(figures)
    }
  return turns.map(mediansOf)
}

function mediansOf(turns: readonly Figures[]): Figures | undefined {
  if (turns.length === 0) return undefined
  const keys = Object.keys(turns[0]!) as (keyof Figures)[]
  return Object.fromEntries(keys.map((key) => [key, median(turns.map((each) => each[key]))])) as Figures
}
