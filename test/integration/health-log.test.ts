import { describe, expect, it, onTestFinished } from 'vitest'
import { memory } from '../../src/backends/memory.ts'
import type { BackgroundFailure } from '../../src/contract/backend.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'
import { manualClock } from '../../src/testing/manual-clock.ts'
import { createElection } from '../../src/election/election.ts'
import type { ElectionOptions } from '../../src/election/options.ts'

type Start = (options: Pick<ElectionOptions, 'name' | 'backend' | 'logger'> & Candidate) => {
  close(): unknown
}
type Candidate = { readonly candidate: { readonly id: string; readonly health: { check(): void } } }

const election: Start = (options) => {
  const created = createElection(options)
  void created.lead(({ lost }) => lost)
  return created
}

/** A replica whose check throws the cause that the test sets. */
function replica(start: Start, firstCause: string | undefined, write?: () => never) {
  const clock = manualClock()
  const failures: BackgroundFailure[] = []
  const backend = memory({ clock, onBackgroundFailure: (failure) => void failures.push(failure) })
  const lines: string[] = []
  const at = (level: string) => (line: string) => {
    if (!/is (still un)?healthy/.test(line)) return
    lines.push(`${level}: ${line.replace("candidate 'a' of 'billing' ", '')}`)
    write?.()
  }
  let cause = firstCause
  const check = (): void => {
    if (cause !== undefined) throw new Error(cause)
  }
  const health = { check, intervalMs: 100 }
  const logger = { info: at('info'), warn: at('warn') }
  const started = start({ name: 'billing', backend, logger, candidate: { id: 'a', health } })
  onTestFinished(async () => {
    await Promise.all([started.close(), clock.advanceAsync(10_000)])
  })
  const goesOnWith = async (next: string | undefined, ms = 2000): Promise<void> => {
    cause = next
    await clock.advanceAsync(ms)
  }
  return { lines, failures, goesOnWith }
}

describe('the log of an unhealthy candidate', () => {
  it.for<[string, Start]>([
    ['an election', election],
    [
      'a spread',
      (options) => {
        const spread = createSpread(options)
        spread.setKeys(['acme'])
        void spread.lead((_key, { lost }) => lost)
        return spread
      },
    ],
    [
      'several jobs',
      (options) => {
        const jobs = createJobs(options)
        for (const job of ['one', 'two', 'three']) jobs.cron(job, '* * * * * *', () => undefined)
        return jobs
      },
    ],
  ])('has each new cause once, and then the recovery, for %s', async ([, start]) => {
    const { lines, goesOnWith } = replica(start, 'refused')
    for (const cause of [
      'refused',
      'refused',
      'status 404',
      'refused',
      'status 500',
      'status 404',
      undefined,
    ])
      await goesOnWith(cause)
    expect(lines).toEqual([
      'warn: is still unhealthy: status 404',
      'warn: is still unhealthy: status 500',
      'info: is healthy now',
    ])
  })

  it('starts afresh after a recovery, and only the first cause is a background failure', async () => {
    const { lines, failures, goesOnWith } = replica(election, 'refused')
    for (const cause of ['status 404', undefined, 'status 500', 'status 404']) await goesOnWith(cause)
    expect(lines).toEqual([
      'warn: is still unhealthy: status 404',
      'info: is healthy now',
      'warn: is still unhealthy: status 404',
    ])
    expect(failures).toMatchObject(
      ['refused', 'status 500'].map((message) => ({ error: { message }, fromHealthCheck: true })),
    )
  })

  it('says nothing of single checks that do not change the health', async () => {
    const { lines, goesOnWith } = replica(election, undefined)
    await goesOnWith('a hiccup', 200)
    await goesOnWith(undefined)
    await goesOnWith('refused')
    await goesOnWith(undefined, 100)
    await goesOnWith('refused')
    expect(lines).toEqual([])
  })

  it('ends after ten causes, each on one short line, but still has the recovery', async () => {
    const { lines, goesOnWith } = replica(election, 'refused')
    for (let count = 1; count <= 50; count++) await goesOnWith(`${count}\n${'x'.repeat(5000)}`, 100)
    await goesOnWith(undefined)
    expect(lines).toHaveLength(10)
    expect(lines[8]).toMatch(/^warn: is still unhealthy \(further causes are not logged\): 9 x{998}$/)
    expect(lines[9]).toBe('info: is healthy now')
  })

  it('hides a password in a cause', async () => {
    const { lines, goesOnWith } = replica(election, 'refused')
    await goesOnWith('cannot reach postgres://app:hunter2@db/shop')
    expect(lines).toEqual([expect.stringContaining('cannot reach postgres://')])
    expect(lines[0]).not.toContain('hunter2')
  })

  it('does not keep a leader from stepping down if the cause cannot be printed', async () => {
    const clock = manualClock()
    let isBroken = false
    const health = () => (isBroken ? Promise.reject([Object.create(null)]) : undefined)
    const backend = memory({ clock, onBackgroundFailure: () => undefined })
    const leader = createElection({ name: 'billing', backend, candidate: { health } })
    await Promise.all([leader.start(), clock.advanceAsync(10_000)])
    expect(leader.isLeader).toBe(true)
    isBroken = true
    await clock.advanceAsync(60_000)
    expect(leader.isLeader).toBe(false)
    await Promise.all([leader.close(), clock.advanceAsync(10_000)])
  })

  it('goes on if the logger throws', async () => {
    const { lines, failures, goesOnWith } = replica(election, 'refused', () => {
      throw new Error('the log is full')
    })
    for (const cause of ['status 404', undefined]) await goesOnWith(cause)
    expect(lines).toHaveLength(2)
    expect(failures.filter(({ fromCallback }) => fromCallback)).toHaveLength(2)
  })
})
