import { describe, expect, it } from 'vitest'
import { refusalOf } from '../../../test/support/refusal.ts'
import { messageOf } from '../../errors.ts'
import { createElection } from '../../index.ts'
import { testCluster } from '../../testing/test-cluster.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import type { Election } from '../election.ts'
import { readPlace } from '../reports/report-places.ts'
import type { Leadership } from '../leadership/leadership.ts'
import type { ElectionOptions } from '../options.ts'

/** How one run of the work goes, unless its leadership ends first. */
type Step = readonly [ends: 'returns' | 'throws', afterMs: number]

const FOREVER: Step = ['returns', 2 ** 30]
const quickReturns = (count: number): Step[] => Array.from({ length: count }, () => ['returns', 0])

/** Replicas of one election. Each run of the work, wherever it is, takes the next of `steps`, and then runs for ever. */
function world(steps: readonly Step[] = []) {
  const cluster = testCluster({ leaseMs: 15_000 })
  const { backend: reader } = cluster.process('reader')
  const runs: { id: string; fromMs: number; toMs?: number }[] = []
  const attempts: number[] = []
  const lines: string[] = []
  const work = async ({ candidateId, signal }: Leadership): Promise<void> => {
    const [ends, afterMs] = steps[runs.length] ?? FOREVER
    const run: (typeof runs)[number] = { id: candidateId, fromMs: cluster.clock.trueMs() }
    runs.push(run)
    await pauseAtMost(cluster.clock, afterMs, signal)
    run.toMs = cluster.clock.trueMs()
    if (ends === 'throws') throw new Error('the connection broke')
  }
  const replica = (id: string, candidate: ElectionOptions['candidate'] = {}) => {
    const process = cluster.process(id)
    const log = (level: string) => (line: string) => void lines.push(`${level}: ${line}`)
    const logger = { info: log('info'), warn: log('warn') }
    const { backend } = process
    return {
      process,
      election: createElection({ name: 'feed', backend, candidate: { id, ...candidate }, logger }),
    }
  }
  return {
    cluster,
    runs,
    attempts,
    lines,
    work,
    replica,
    onError: (_error: unknown, attempt: number) => (attempts.push(attempt), 'retry' as const),
    untilRun: (count: number) => cluster.until(() => runs.length === count, 3_600_000),
    lastGapMs: () => runs.at(-1)!.fromMs - runs.at(-2)!.toMs!,
    report: async () =>
      (await cluster.run(readPlace(reader, 'feed.failure-report', new AbortController().signal)))
        ?.failures[0],
  }
}

type Begin = (election: Election, work: (leadership: Leadership) => unknown) => void

describe.each<[string, Begin]>([
  ['lead()', (election, work) => void election.lead(work, { endless: true })],
  ['start()', (election, onElected) => void election.start({ onElected, endless: true })],
])('endless work under %s', (_, begin) => {
  it('still runs on exactly one replica after each of them has seen it return', async () => {
    const { cluster, replica, work, runs, untilRun } = world(quickReturns(7))
    for (const id of ['a', 'b', 'c']) begin(replica(id).election, work)
    await untilRun(8)
    await cluster.advance(60_000)
    expect(new Set(runs.map(({ id }) => id)).size).toBe(3)
    expect(runs.filter(({ toMs }) => toMs === undefined)).toHaveLength(1)
  })

  it('is reported as failing if it keeps returning at once, until one return is routine', async () => {
    const steps: Step[] = [...quickReturns(5), ['returns', 10_000]]
    const { cluster, replica, work, report, runs, untilRun, lastGapMs } = world(steps)
    const { election, process } = replica('a')
    begin(election, work)
    await untilRun(6)
    expect(lastGapMs()).toBeGreaterThanOrEqual(8000)
    expect(await report()).toMatchObject({ error: 'the work is endless, but returned within 10 s' })
    await cluster.until(() => runs[5]?.toMs !== undefined)
    await cluster.advance(100)
    expect(election.state.type).toBe('waiting')
    await untilRun(7)
    expect(lastGapMs()).toBeLessThanOrEqual(1100)
    expect(await report()).toBeUndefined()
    expect(process.failures.map(({ error }) => messageOf(error))).toEqual([
      'the work is endless, but returned within 10 s',
      'the work is endless, but returned before its leadership ended',
    ])
  })

  it.each<[string, (of: ReturnType<ReturnType<typeof world>['replica']> & { sicken(): void }) => unknown]>([
    ['close()', ({ election }) => election.close()],
    ['a resignation', ({ election }) => election.leadership?.resign()],
    ['a transfer', ({ election }) => election.leadership?.transfer('b')],
    ['a failed health check', (a) => a.sicken()],
    ['a partition', ({ process }) => process.disconnect()],
  ])('has not failed if it returns because of %s', async (_cause, end) => {
    const { cluster, replica, work, runs, untilRun } = world()
    let isHealthy = true
    const a = replica('a', { health: { isHealthy: () => isHealthy } })
    begin(a.election, work)
    await untilRun(1)
    begin(replica('b').election, work)
    await cluster.advance(1000)
    await cluster.run(Promise.resolve(end({ ...a, sicken: () => void (isHealthy = false) })))
    await untilRun(2)
    expect(runs[1]).toMatchObject({ id: 'b' })
    expect(a.process.failures.filter(({ during }) => /^(work|onElected) /.test(during))).toEqual([])
    expect(a.election.state).not.toMatchObject({ reason: 'work' })
  })

  it('draws advice if it returns a timer, which each retry would leak', async () => {
    const { cluster, replica, lines } = world()
    begin(replica('a').election, () => ({ unref: () => undefined }))
    await cluster.advance(5000)
    expect(lines.filter((line) => line.includes('returned a timer'))).toHaveLength(1)
  })
})

it('calls endless work "work" if it throws after a loss, because the author of a loop knows no onElected', async () => {
  const { cluster, replica } = world()
  const { election, process } = replica('a')
  async function onElected({ lost }: Leadership): Promise<void> {
    await lost
    throw new Error('the write was refused')
  }
  void election.start({ onElected, endless: true })
  await cluster.until(() => election.leadership?.isValid() === true)
  process.disconnect()
  await cluster.advance(30_000)
  const reports = process.failures.filter(({ error }) => messageOf(error) === 'the write was refused')
  expect(reports).toMatchObject([{ during: "work of election 'feed'" }])
})

describe('after five quick failures', () => {
  it.each<[endless: boolean, ...Step, attempt: number, backOff: string]>([
    [true, 'returns', 9999, 6, 'goes on'],
    [true, 'returns', 10_000, 1, 'starts afresh'],
    [true, 'throws', 59_000, 6, 'goes on'],
    [true, 'throws', 60_000, 1, 'starts afresh'],
    [false, 'throws', 59_000, 6, 'goes on'],
    [false, 'throws', 60_000, 6, 'starts afresh'],
  ])(
    'with endless %s, work that %s after %i ms is attempt %i, and the back-off %s',
    async (endless, ends, afterMs, attempt, backOff) => {
      const failures = Array.from({ length: 5 }, (): Step => ['throws', 0])
      const { replica, work, onError, attempts, untilRun, lastGapMs } = world([...failures, [ends, afterMs]])
      void replica('a').election.lead(work, { endless, onError })
      await untilRun(7)
      expect(attempts).toEqual([1, 2, 3, 4, 5, attempt])
      expect(lastGapMs() < 2000 ? 'starts afresh' : 'goes on').toBe(backOff)
    },
  )
})

it('does not take a slow onLost for a long run of onElected', async () => {
  const { cluster, replica, work, report, untilRun } = world(quickReturns(3))
  const onLost = () => pauseAtMost(cluster.clock, 12_000, new AbortController().signal)
  await cluster.run(replica('a').election.start({ onElected: work, onLost, endless: true }))
  await untilRun(4)
  expect(await report()).toMatchObject({ replica: 'a' })
})

it('rejects lead() if onError returns stop for a return', async () => {
  const { cluster, replica } = world()
  const leading = replica('a').election.lead(() => 'done', { endless: true, onError: () => 'stop' })
  await expect(cluster.run(leading)).rejects.toThrow('the work is endless')
})

it('refuses endless without onElected, for tryLead(), and if it is no boolean', async () => {
  const { replica, work } = world()
  const { start, lead, tryLead } = replica('a').election
  await expect(start({ endless: true })).rejects.toThrow(refusalOf('onElected'))
  await expect(start({ onElected: work, endless: 1 as never })).rejects.toThrow(refusalOf('endless'))
  await expect(lead(work, { endless: 'true' as never })).rejects.toThrow(refusalOf('endless'))
  await expect(tryLead(work, { endless: true } as never)).rejects.toThrow(refusalOf('endless'))
})

describe('without endless', () => {
  it('the log says that a replica whose work has returned no longer campaigns', async () => {
    const { cluster, replica, lines } = world()
    await cluster.run(replica('a').election.lead(() => 'done'))
    expect(lines.at(-1)).toBe(
      "info: 'a' no longer campaigns in election 'feed', because its work has returned",
    )
  })

  it('the log does not say so of work that returns at a shutdown', async () => {
    const { cluster, replica, work, lines, untilRun } = world()
    const { election } = replica('a')
    void election.lead(work)
    await untilRun(1)
    await cluster.run(election.close())
    expect(lines.join()).not.toContain('campaigns')
  })
})
