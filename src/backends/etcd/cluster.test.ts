import { Readable } from 'node:stream'
import { describe, expect, it, vi } from 'vitest'
import { pause } from '../../waiting/pause.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { StoreHistory } from '../../runtime/store-history.ts'
import { CALLS_MAX, EtcdCluster, SETTLE_MS, type Endpoint } from './cluster.ts'
import type { EtcdApi } from './grpc.ts'
import { withdraw } from './requests.ts'
import { EtcdSession, type EtcdSessionOptions } from './session.ts'

function stage(count = 1, credentials?: { readonly user: string; readonly password: string }) {
  const clock = manualClock()
  const link = {
    drops: 0,
    drop() {
      this.drops++
    },
    close: () => Promise.resolve(),
  }
  const endpoints = Array.from(
    { length: count },
    (_, index) =>
      ({ link: { ...link, authority: `http://etcd-${index}:2379` }, api: {} }) as unknown as Endpoint,
  )
  const reports: string[] = []
  const cluster = new EtcdCluster({
    endpoints,
    credentials,
    attemptMs: 1000,
    clock,
    random: seededRandom(1),
    history: new StoreHistory(),
    onWentBack: ({ message }) => void reports.push(message),
  })
  return { clock, cluster, endpoints, reports, drops: () => endpoints[0]?.link.drops }
}

const never = (): Promise<never> => new Promise(() => undefined)

describe('a call', () => {
  it('counts as uncertain if its caller aborts it, and leaves the connection open', async () => {
    const { cluster, drops } = stage()
    const abort = new AbortController()
    let uncertain = 0
    const limits = { signal: abort.signal, withinMs: 5000, uncertain: () => void uncertain++ }
    const called = cluster.call(never, limits)
    // Abort as a user would, with a reason that is not a `MandateError`.
    abort.abort()
    await expect(called).rejects.toMatchObject({ code: 'CANCELLED' })
    expect([uncertain, drops()]).toEqual([1, 0])
  })

  it('closes the connection if it gets no answer', async () => {
    const { clock, cluster, drops } = stage()
    const called = cluster.call(never, { withinMs: 500 })
    const refused = expect(called).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
    await clock.advanceAsync(1000)
    await refused
    expect(drops()).toBe(1)
  })
})

describe('a renewal', () => {
  /** A session whose renewals get these answers in turn, after another answer has shown the Raft term 8. */
  function renewing(...answers: readonly { readonly TTL: bigint; readonly raftTerm: bigint }[]) {
    const { clock, cluster, endpoints } = stage(2)
    const replies = answers.map(({ TTL, raftTerm }) => ({ TTL, header: { raftTerm } }))
    const leaseKeepAlive = () => Readable.from(replies.splice(0, 1))
    for (const { api } of endpoints) Object.assign(api, { lease: { leaseKeepAlive } })
    cluster.heard({ clusterId: 1n, raftTerm: 8n })
    const session = new EtcdSession({ cluster, lease: 1n, grantedMs: 5000 } as EtcdSessionOptions)
    return { clock, cluster, renewal: session.renew({}) }
  }

  it('that a deposed server confirms does not hide the expiry of the lease', async () => {
    const { renewal } = renewing({ TTL: 5n, raftTerm: 7n }, { TTL: 0n, raftTerm: 8n })
    expect(await renewal).toBeUndefined()
  })

  it("that finds no lease delays the next session, because a live leader's may have ended too", async () => {
    const { clock, cluster, renewal } = renewing({ TTL: 0n, raftTerm: 8n })
    await renewal
    const settled = vi.fn<() => void>()
    void cluster.settled(undefined).then(settled)
    await clock.advanceAsync(SETTLE_MS - 1)
    expect(settled).not.toHaveBeenCalled()
    await clock.advanceAsync(1)
    expect(settled).toHaveBeenCalled()
  })
})

describe('with many concurrent calls', () => {
  const many = <T>(call: () => Promise<T>) =>
    Promise.all(Array.from({ length: 5 * CALLS_MAX }, () => call().catch(({ code }) => code))).then(
      (outcomes) => [...new Set(outcomes)],
    )

  it('only a limited number are in flight, and time in the queue does not count as an outage', async () => {
    const { clock, cluster } = stage()
    const ask = vi.fn(() => pause(clock, 900).then(() => 'done'))
    const called = many(() => cluster.call(ask, { withinMs: 1000 }))
    await clock.advanceAsync(800)
    expect(ask).toHaveBeenCalledTimes(CALLS_MAX)
    await clock.advanceAsync(4000)
    expect(await called).toEqual(['done'])
  })

  it('a renewal does not wait in the queue', async () => {
    const { cluster } = stage()
    const leaseKeepAlive = () => Readable.from([{ TTL: 5n }])
    Object.assign(cluster.current.api, { lease: { leaseKeepAlive } })
    void many(() => cluster.call(never, { withinMs: 500 }))
    const session = new EtcdSession({ cluster, lease: 1n, grantedMs: 5000 } as EtcdSessionOptions)
    expect(await session.renew({})).toBe(5000)
  })

  it('a high-priority call goes next', async () => {
    const { clock, cluster } = stage()
    const ask = vi.fn(() => pause(clock, 100))
    void many(() => cluster.call(ask, { withinMs: 500 }))
    const before = cluster.call(async () => ask.mock.calls.length, { withinMs: 500, priority: 'high' })
    await clock.advanceAsync(600)
    expect(await before).toBe(CALLS_MAX)
  })

  it('an outage fails the overdue calls, and closes the connection only once', async () => {
    const { clock, cluster, drops } = stage()
    const called = many(() => cluster.call(never, { withinMs: 500 }))
    const patient = cluster.call(async () => 'done', { withinMs: 5000 })
    await clock.advanceAsync(1000)
    expect([await called, await patient, drops()]).toEqual([['BACKEND_UNAVAILABLE'], 'done', 1])
  })

  it.each(['signal', 'wanted'])(
    'calls that were cancelled through `%s` are not sent, and free their slots',
    async (by) => {
      const { clock, cluster } = stage()
      const abort = new AbortController()
      const { signal } = abort
      const ask = vi.fn(() => pause(clock, 100))
      const limits = by === 'signal' ? { signal } : { wanted: () => !signal.aborted }
      const called = many(() => cluster.call(ask, { withinMs: 500, ...limits }))
      abort.abort()
      await clock.advanceAsync(100)
      expect(await called).toContain('CANCELLED')
      const later = many(() => cluster.call(ask, { withinMs: 500 }))
      expect(ask).toHaveBeenCalledTimes(2 * CALLS_MAX)
      await cluster.close()
      expect(await later).toEqual(['CLOSED'])
    },
  )
})

describe('a call that gets HTTP 404', () => {
  const notFound = () => Promise.reject(Object.assign(new Error('404'), { code: 12, rawMessage: 'HTTP 404' }))

  it('is repeated at the next endpoint', async () => {
    const { cluster } = stage(3)
    const stranger = cluster.current
    const ask = () => (cluster.current === stranger ? notFound() : Promise.resolve('done'))
    expect(await cluster.call(ask, { withinMs: 500 })).toBe('done')
  })

  it('fails with PROTOCOL_ERROR if no endpoint has ever answered as etcd', async () => {
    await expect(stage(2).cluster.call(notFound, { withinMs: 500 })).rejects.toMatchObject({
      code: 'PROTOCOL_ERROR',
      message: expect.stringMatching(/etcd-\d:2379: .*HTTP 404.*check the address/),
    })
  })

  it('fails with BACKEND_UNAVAILABLE if etcd has answered before', async () => {
    const { cluster } = stage()
    cluster.heard({ clusterId: 7n, raftTerm: 1n })
    await expect(cluster.call(notFound, { withinMs: 0 })).rejects.toMatchObject({
      code: 'BACKEND_UNAVAILABLE',
      message: expect.stringContaining('HTTP 404'),
    })
  })
})

describe('a call without a password', () => {
  const refusals = (...output: readonly string[]) => {
    const left = [...output]
    return () => {
      const rawMessage = left.shift()
      return rawMessage === undefined
        ? Promise.resolve('done')
        : Promise.reject(Object.assign(new Error(rawMessage), { rawMessage }))
    }
  }

  it('is retried if the permissions of a certificate user changed in the meantime', async () => {
    const { cluster } = stage()
    const ask = refusals('etcdserver: revision of auth store is old')
    expect(await cluster.call(ask, { withinMs: 500 })).toBe('done')
  })

  it('is refused if etcd needs a user', async () => {
    const { cluster } = stage()
    const called = cluster.call(refusals('etcdserver: user name is empty'), { withinMs: 500 })
    await expect(called).rejects.toMatchObject({ code: 'UNAUTHORIZED' })
  })
})

it('refuses an answer from another cluster, whose leases and revisions mean nothing here', () => {
  const { cluster } = stage()
  cluster.heard({ clusterId: 1n, raftTerm: 8n })
  expect(() => cluster.heard({ clusterId: 2n, raftTerm: 8n })).toThrow(
    expect.objectContaining({ code: 'CLUSTER_MISMATCH' }),
  )
})

it("reports once that the store's revision has gone backwards", async () => {
  const { cluster, reports } = stage()
  const read = (at: bigint) => cluster.read(() => Promise.resolve({ at }), { withinMs: 0 })
  await read(62n)
  await Promise.all([read(2n), read(2n)])
  await read(3n)
  expect(reports).toEqual([expect.stringContaining('tokenBase to at least 62')])
})

describe('the removal of a key', () => {
  it('looks up an unknown revision first, so that it cannot remove a later key', async () => {
    const compared: unknown[] = []
    const kv = {
      range: () => Promise.resolve({ kvs: [{ createRevision: 42n }] }),
      txn: ({ compare }: { compare: { targetUnion: { value: bigint } }[] }) => {
        compared.push(...compare.map(({ targetUnion: { value } }) => value))
        return Promise.resolve({ succeeded: false, responses: [] })
      },
    }
    const context = { signal: new AbortController().signal, headers: {} }
    expect(await withdraw('x/1', undefined)({ kv } as unknown as EtcdApi, context)).toBe(false)
    expect(compared).toEqual([42n])
  })
})

it.each(['server', 'connection'])(
  'a login moves on from a silent server in time, but waits for a slow %s',
  async (slow) => {
    const { clock, cluster, endpoints } = stage(2, { user: 'app', password: 'secret' })
    const slowly = () => new Promise((resolve) => clock.setTimer(3000, () => resolve({ token: 't' })))
    for (const endpoint of endpoints) {
      const isSilent = endpoint === cluster.current
      Object.assign(endpoint.link, { awaitsGreeting: isSilent || slow === 'connection' })
      Object.assign(endpoint.api, { auth: { authenticate: isSilent ? never : slowly } })
    }
    const called = cluster.call(async (_, { headers }) => headers, { withinMs: 5000 }).catch(String)
    await clock.advanceAsync(10_000)
    expect(await called).toEqual({ token: 't' })
  },
)

it('a login still moves on from a silent server in time after all servers were down', async () => {
  const { clock, cluster, endpoints } = stage(3, { user: 'app', password: 'secret' })
  const callWithout = async (silent: readonly unknown[]): Promise<string> => {
    for (const endpoint of endpoints) {
      const awaitsGreeting = silent.includes(endpoint)
      Object.assign(endpoint.link, { awaitsGreeting })
      Object.assign(endpoint.api, {
        auth: { authenticate: awaitsGreeting ? never : async () => ({ token: 't' }) },
      })
    }
    const called = cluster.call(async () => 'done', { withinMs: 5000 }).catch(() => 'failed')
    await clock.advanceAsync(20_000)
    return called
  }
  expect([await callWithout(endpoints), await callWithout([cluster.current])]).toEqual(['failed', 'done'])
})

it('a login comes back to a slow connection if the only other server is silent', async () => {
  const { clock, cluster, endpoints } = stage(2, { user: 'app', password: 'secret' })
  const slowly = () => new Promise((resolve) => clock.setTimer(3000, () => resolve({ token: 't' })))
  for (const endpoint of endpoints) {
    Object.assign(endpoint.link, { awaitsGreeting: true })
    Object.assign(endpoint.api, { auth: { authenticate: endpoint === cluster.current ? slowly : never } })
  }
  const called = cluster.call(async () => 'done', { withinMs: 30_000 }).catch(String)
  await clock.advanceAsync(40_000)
  expect(await called).toBe('done')
})
