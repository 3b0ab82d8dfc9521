import { describe, expect, it, onTestFinished } from 'vitest'
import type { Backend } from '../../contract/backend.ts'
import { MandateError } from '../../errors.ts'
import { createElection } from '../../index.ts'
import { listen } from '../../observability/channels.ts'
import { testCluster, type TestProcess } from '../../testing/test-cluster.ts'
import { pause } from '../../waiting/pause.ts'
import { readPlace } from './report-places.ts'
import type { Leadership } from '../leadership/leadership.ts'

const MINUTE_MS = 60_000

type Step = (leadership: Leadership, process: TestProcess) => unknown

const throws =
  (message = 'no table'): Step =>
  () =>
    Promise.reject(new Error(message))
const runs: Step = ({ lost }) => lost
const after =
  (ms: number, step: Step): Step =>
  async (leadership, process) => {
    await pause(process.clock, ms, leadership.signal)
    return step(leadership, process)
  }

function world(name = 'outbox') {
  const cluster = testCluster({ leaseMs: 15_000 })
  const { backend: reader } = cluster.process('reader')
  const read = async () =>
    (await cluster.run(readPlace(reader, `${name}.failure-report`, new AbortController().signal)))
      ?.failures[0]
  /** Each leadership takes the next of `steps`, and the last one repeats. */
  const replica = (id: string, steps: Step[], { isRefused = false } = {}) => {
    const process = cluster.process(id)
    const requests: string[] = []
    const warnings: string[] = []
    const logger = { info: () => undefined, warn: (line: string) => void warnings.push(line) }
    const backend = recording(process.backend, requests, isRefused)
    const election = createElection({ name, backend, candidate: { id }, logger })
    const stop = new AbortController()
    let starts = 0
    const work = (leadership: Leadership) => steps[Math.min(starts++, steps.length - 1)]!(leadership, process)
    const leading = election.lead(work, { signal: stop.signal, onError: () => 'retry' })
    const untilStarts = (count: number) => cluster.until(() => starts >= count, 20 * MINUTE_MS)
    return { process, election, stop, leading, requests, warnings, untilStarts }
  }
  return { cluster, read, replica }
}

/** Records the elections that a process enters, and whether it observes any. */
function recording(backend: Backend, requests: string[], isRefused: boolean): Backend {
  const sessions = new WeakSet<object>()
  const share: Backend['share'] = async (request, o) => {
    const shared = await backend.share(request, o)
    const { session } = shared
    if (sessions.has(session)) return shared
    sessions.add(session)
    const enter = session.enter.bind(session)
    session.enter = (asked, on) => {
      requests.push(asked.election)
      if (isRefused && asked.election !== 'outbox')
        throw new MandateError('FORBIDDEN', 'not in the Role', { reason: 'test' })
      return enter(asked, on)
    }
    return shared
  }
  const shareObserver: Backend['shareObserver'] = (o) => {
    requests.push('observer')
    return backend.shareObserver(o)
  }
  const { capabilities, env, timing, defaultCandidateId } = backend
  return { capabilities, env, timing, defaultCandidateId, share, shareObserver } as Backend
}

describe('work that keeps failing', () => {
  it('is reported after its third failure, with the latest error and without secrets', async () => {
    const { cluster, read, replica } = world()
    const leak = throws('cannot reach postgres://shop:hunter2@db')
    const a = replica('a', [throws(), throws(), after(10_000, throws()), after(10_000, leak), runs])
    await a.untilStarts(3)
    await cluster.advance(9000)
    expect(await read()).toBeUndefined()
    await a.untilStarts(4)
    expect(await read()).toMatchObject({ replica: 'a', error: 'no table' })
    await a.untilStarts(5)
    expect(await read()).toMatchObject({ error: 'cannot reach postgres://shop:***@db' })
  })

  it('is reported for start() too', async () => {
    const { cluster, read } = world()
    const { backend } = cluster.process('a')
    const election = createElection({ name: 'outbox', backend, logger: { info() {}, warn() {} } })
    await cluster.run(election.start({ onElected: () => Promise.reject(new Error('no table')) }))
    await cluster.advance(10_000)
    expect(await read()).toMatchObject({ error: 'no table' })
    await cluster.run(election.close())
    expect(await read()).toBeUndefined()
  })

  it('stays reported while eight replicas fail in turn, and while the reporter is replaced', async () => {
    const { cluster, read, replica } = world()
    const all = new Map('abcdefgh'.split('').map((id) => [id, replica(id, [after(20_000, throws())])]))
    await all.get('h')!.untilStarts(4)
    for (let round = 0; round < 5; round++) {
      const report = await read()
      expect(all.has(report?.replica ?? '')).toBe(true)
      await cluster.run(all.get(report!.replica)!.election.close())
      all.delete(report!.replica)
      await cluster.advance(45_000)
    }
  })

  it('is reported again after an outage', async () => {
    const { cluster, read, replica } = world()
    const a = replica('a', [throws()])
    await a.untilStarts(4)
    a.process.disconnect()
    await cluster.advance(20_000)
    expect(await read()).toBeUndefined()
    a.process.reconnect()
    await cluster.advance(15_000)
    expect(await read()).toMatchObject({ replica: 'a' })
  })

  it('publishes nothing about the side election on the diagnostics channels', async () => {
    const { cluster, read, replica } = world('channels')
    const seen = new Set<string>()
    for (const name of ['mandate:campaign', 'mandate:elected', 'mandate:renewed', 'mandate:lost'] as const)
      onTestFinished(listen(name, ({ election }) => seen.add(election)))
    const a = replica('a', [throws()])
    await a.untilStarts(6)
    expect(await read()).toBeDefined()
    await cluster.run(a.election.close())
    expect([...seen].filter((name) => name.startsWith('channels'))).toEqual(['channels'])
  })

  it('still runs if the side election is refused, with one warning and no failure', async () => {
    const { read, replica } = world()
    const a = replica('a', [throws()], { isRefused: true })
    await a.untilStarts(15)
    expect(await read()).toBeUndefined()
    expect(a.warnings).toEqual([expect.stringMatching(/'outbox\.failure-report'.*not in the Role/)])
    expect(a.process.failures).toEqual([])
  })

  it('still runs if its name leaves no room for the side election', async () => {
    const { read, replica } = world('x'.repeat(253))
    await replica('a', [throws()]).untilStarts(6)
    expect(await read()).toBeUndefined()
  })
})

describe('the report clears', () => {
  it('when the work has run for a minute', async () => {
    const { cluster, read, replica } = world()
    await replica('a', [throws(), throws(), throws(), runs]).untilStarts(4)
    await cluster.advance(MINUTE_MS - 1000)
    expect(await read()).toBeDefined()
    await cluster.advance(2000)
    expect(await read()).toBeUndefined()
  })

  it('when another replica has led for a minute', async () => {
    const { cluster, read, replica } = world()
    await replica('a', [throws()]).untilStarts(4)
    await replica('b', [runs]).untilStarts(1)
    await cluster.advance(MINUTE_MS - 1000)
    expect(await read()).toBeDefined()
    await cluster.advance(2000)
    expect(await read()).toBeUndefined()
  })

  it('when lead() ends, although the election stays open', async () => {
    const { cluster, read, replica } = world()
    const a = replica('a', [throws()])
    await a.untilStarts(4)
    a.stop.abort()
    await cluster.run(a.leading)
    expect(await read()).toBeUndefined()
  })

  it('when the work resigns by itself, but not when it loses its leadership', async () => {
    const { cluster, read, replica } = world()
    const a = replica('a', [throws(), throws(), throws(), runs, after(5000, ({ resign }) => resign()), runs])
    await a.untilStarts(4)
    a.process.disconnect()
    await cluster.advance(20_000)
    a.process.reconnect()
    await a.untilStarts(5)
    expect(await read()).toBeDefined()
    await a.untilStarts(6)
    expect(await read()).toBeUndefined()
  })
})

describe('nothing is reported', () => {
  it('and nothing else requested while the work runs and is handed over', async () => {
    const { cluster, replica } = world()
    const a = replica('a', [after(5000, ({ resign }) => resign())])
    const b = replica('b', [after(5000, ({ resign }) => resign())])
    await cluster.advance(3 * MINUTE_MS)
    expect(new Set([...a.requests, ...b.requests])).toEqual(new Set(['outbox']))
  })

  it('for work that fails only after more than a minute', async () => {
    const { replica } = world()
    const a = replica('a', [after(MINUTE_MS + 1000, throws())])
    await a.untilStarts(6)
    expect(new Set(a.requests)).toEqual(new Set(['outbox']))
  })

  it('for failures between which another replica has worked', async () => {
    const { replica } = world()
    const a = replica('a', [throws()])
    replica('b', [after(2 * MINUTE_MS, ({ resign }) => resign())])
    await a.untilStarts(6)
    expect(a.requests).not.toContain('outbox.failure-report')
  })
})
