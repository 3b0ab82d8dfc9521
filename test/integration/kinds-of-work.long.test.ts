/** The rules that `WorkRun` gives to every kind of work. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import { readStatus } from '../../src/diagnosis/status.ts'
import type { ErrorAnswer } from '../../src/election/work/work-retries.ts'
import { createElection, type Leadership } from '../../src/index.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'
import { machineDrain } from '../../src/system/drain-folder.ts'
import { testCluster } from '../../src/testing/test-cluster.ts'
import { pause } from '../../src/waiting/pause.ts'

const LEASE_MS = 1000
const HOUR_MS = 3_600_000
const KINDS = ['lead', 'start', 'job', 'key'] as const

type Work = (leadership: Pick<Leadership, 'signal' | 'lost' | 'fail'>) => unknown

interface Options {
  readonly drainMs?: number
  readonly onError?: (error: unknown) => ErrorAnswer
}

function scene(kind: (typeof KINDS)[number]) {
  const cluster = testCluster({ leaseMs: LEASE_MS })
  const { backend, failures } = cluster.process('a')
  const common = { name: 'shop', backend, logger: false } as const
  /** Starts the work, and returns the election, the jobs or the spread that runs it. */
  const start = (work: Work, { drainMs, onError }: Options = {}): { close(): Promise<void> } => {
    if (kind === 'job') {
      const jobs = createJobs({ ...common, drainMs, onError: (error) => void onError?.(error) })
      jobs.every('sync', 10_000, work)
      return jobs
    }
    if (kind === 'key') {
      const spread = createSpread(common)
      spread.setKeys(['acme'])
      void spread.lead((_, leadership) => work(leadership), { drainMs, onError })
      return spread
    }
    const election = createElection(common)
    if (kind === 'lead') void election.lead(work, { drainMs, onError })
    else void election.start({ onElected: work, drainMs, onError })
    return election
  }
  const problems = async (): Promise<string> => {
    const status = await cluster.run(
      readStatus({ backend: cluster.process('operator').backend, name: 'shop' }),
    )
    return status.problems.map(({ description }) => description).join('\n')
  }
  return { cluster, backend, failures, start, problems }
}

describe.each(KINDS)('%s', (kind) => {
  test('a drain waits for work that was abandoned, until it has ended', async () => {
    const awaited = new Set<object>()
    const lead = vi.spyOn(machineDrain(), 'lead').mockImplementation((election) => {
      const entry = { election }
      awaited.add(entry)
      return () => void awaited.delete(entry)
    })
    onTestFinished(() => lead.mockRestore())
    const { cluster, start } = scene(kind)
    const finish = Promise.withResolvers<void>()
    const work = vi.fn<Work>(() => finish.promise)
    const owner = start(work, { drainMs: 100 })
    await cluster.until(() => work.mock.calls.length > 0, 60_000)

    await cluster.run(owner.close())
    await cluster.advance(10 * LEASE_MS)
    expect(awaited.size).toBe(1)
    finish.resolve()
    await cluster.until(() => awaited.size === 0, 1)
  })

  test('an attempt does not inherit the async context of the one before, or of its onError', async () => {
    const { cluster, start } = scene(kind)
    const context = new AsyncLocalStorage<string>()
    const seen: unknown[] = []
    const work = (): never => {
      seen.push(context.getStore())
      context.enterWith('a transaction')
      throw new Error('rolled back')
    }
    const owner = context.run('the caller', () =>
      start(work, { onError: () => context.enterWith('onError') }),
    )
    await cluster.until(() => seen.length === 3, 60_000)
    expect(seen).toEqual(['the caller', 'the caller', 'the caller'])
    await cluster.run(owner.close())
  })

  test('a context that the work has left behind does not keep what the work held', async () => {
    const { cluster, start } = scene(kind)
    const contexts: unknown[] = []
    const connections: WeakRef<object>[] = []
    const owner = start(({ signal }) => {
      const connection = { isOpen: true }
      signal.addEventListener('abort', () => (connection.isOpen = false))
      connections.push(new WeakRef(connection))
      contexts.push(AsyncLocalStorage.snapshot())
      throw new Error('hung up')
    })
    await cluster.until(() => connections.length === 4, 60_000)
    setFlagsFromString('--expose-gc')
    const gc = runInNewContext('gc') as () => void
    await expect.poll(() => setImmediate().then(() => (gc(), connections[1]!.deref()))).toBeUndefined()
    expect(contexts).toHaveLength(4)
    await cluster.run(owner.close())
  })

  test('several calls of close() from the work wait one lease in all', async () => {
    const { cluster, backend, start } = scene(kind)
    let tookMs: number | undefined
    const owner = start(async () => {
      const startMs = cluster.clock.monotonicMs()
      await owner.close()
      await backend.close()
      tookMs = cluster.clock.monotonicMs() - startMs
    })
    await cluster.until(() => tookMs !== undefined, 60_000)
    // Each call leaves half a second for the release.
    expect(tookMs).toBe(LEASE_MS + 2 * 500)
  })

  describe('after fail()', () => {
    /** Each attempt passes the result of `first` to `fail()`, and then throws that of `later`. */
    async function failing(first: () => unknown, later: (signal: AbortSignal) => unknown) {
      const { cluster, start, problems } = scene(kind)
      const [failed, heard]: [unknown[], unknown[]] = [[], []]
      const work: Work = async ({ fail, signal }) => {
        failed.push(first())
        fail(failed.at(-1))
        await pause(cluster.clock, 10)
        throw later(signal)
      }
      const owner = start(work, { onError: (error) => void heard.push(error) })
      await cluster.until(() => heard.length === 5, 120_000)
      expect(failed.map((error) => heard.indexOf(error) >= 0)).toEqual(heard.map(() => true))
      const status = await problems()
      await cluster.run(owner.close())
      return { error: heard[0], status }
    }
    const hungUp = (): Error => new Error('the server hung up')
    const refused = new Error('the login was refused')

    test('an error that the work throws is attached to the first, and status shows both', async () => {
      const { error, status } = await failing(hungUp, () => refused)
      expect(error).toMatchObject({ message: 'the server hung up', suppressed: refused })
      expect(status).toContain('the server hung up; caused by: the login was refused')
    })

    test.each([
      ['a string', () => 'the server hung up'],
      ['a frozen error', () => Object.freeze(hungUp())],
    ])('status shows both if the first is %s', async (_, first) => {
      const { status } = await failing(first, () => refused)
      expect(status).toContain('the server hung up; caused by: the login was refused')
    })

    test('an echo of the abort is not attached', async () => {
      const { error, status } = await failing(hungUp, (signal) => signal.reason)
      expect(error).not.toHaveProperty('suppressed')
      expect(status).toContain('the server hung up')
      expect(status).not.toContain('caused by')
    })
  })
})

test("close() returns to a lock's holder that has followed another under the same leadership", async () => {
  const { cluster, backend } = scene('lead')
  const shop = createMandate({ name: 'shop', backend, logger: false })
  const first = shop.lock('token', () => 'first')
  const second = shop.lock('token', () => shop.close().then(() => 'second'))
  expect(await cluster.run(Promise.all([first, second]), 10 * LEASE_MS)).toEqual(['first', 'second'])
})

describe('onError returns retryInMs', () => {
  test.each(['lead', 'start', 'key'] as const)(
    '%s: the work waits that long, and status reports it after the first failure',
    async (kind) => {
      const { cluster, start, problems } = scene(kind)
      const work = vi.fn<Work>(() => Promise.reject(new Error('wrong password')))
      const owner = start(work, { onError: () => ({ retryInMs: 60_000 }) })
      await cluster.until(() => work.mock.calls.length === 1, 60_000)
      await cluster.advance(30_000)
      expect(await problems()).toContain('wrong password')
      await cluster.advance(25_000)
      expect(work).toHaveBeenCalledOnce()
      await cluster.until(() => work.mock.calls.length === 2, 6000)
      await cluster.run(owner.close(), LEASE_MS)
    },
  )

  test('the other keys go on, and the key starts at once if it is removed and added again', async () => {
    const { cluster, backend } = scene('key')
    const spread = createSpread({ name: 'mail', backend, logger: false })
    const logins: string[] = []
    spread.setKeys(['anna', 'ben', 'revoked'])
    const work = (key: string): unknown => (
      logins.push(key),
      key === 'revoked' && Promise.reject(new Error('no'))
    )
    void spread.lead(work, { onError: () => ({ retryInMs: HOUR_MS }) })
    await cluster.advance(60_000)
    expect(logins.toSorted()).toEqual(['anna', 'ben', 'revoked'])
    expect(spread.state).toMatchObject({ ledKeys: 2, failingKeys: 1 })

    spread.setKeys(['anna', 'ben'])
    spread.setKeys(['anna', 'ben', 'revoked'])
    await cluster.until(() => logins.length > 3, LEASE_MS)
    await cluster.run(spread.close())
  })
})
