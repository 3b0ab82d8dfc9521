import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Leadership } from '../election/leadership/leadership.ts'
import { testCluster, type ForcedLoss } from './test-cluster.ts'

const untilAborted = ({ signal }: Leadership): Promise<void> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }))

/** Two processes that lead whenever they can. `a` leads first. */
async function twoLeaders(o: { readonly exclusivity?: 'time' | 'token' } = {}) {
  const cluster = testCluster()
  const [a, b] = [cluster.process('a'), cluster.process('b')]
  const elections = [a, b].map((process) => process.election('billing', o))
  const leading = elections.map((election) => election.lead(untilAborted))
  await cluster.until(() => cluster.history.leading('billing').length > 0)
  const leader = (): string | undefined =>
    cluster.history.leading('billing').find((one) => one.isValid())?.candidateId
  const end = (): Promise<unknown> =>
    cluster.run(Promise.all([...elections.map((election) => election.close()), ...leading]))
  return { cluster, a, b, leader, end }
}

describe('testCluster', () => {
  it('returns elections whose methods can be destructured', async () => {
    const cluster = testCluster()
    const { lead, current, close } = cluster.process('a').election('billing')
    expect(await cluster.run(lead(() => current()))).toMatchObject({ type: 'led' })
    await cluster.run(close())
  })

  it.each(['expired', 'suspended', 'revoked', 'session-lost'] satisfies ForcedLoss[])(
    'forceLoss() ends a leadership with reason %s, and another process leads next',
    async (reason) => {
      const { cluster, a, leader, end } = await twoLeaders()
      expect(leader()).toBe('a')
      await a.forceLoss('billing', reason)
      expect(String(cluster.history)).toContain(`loses billing: ${reason}`)
      await cluster.until(() => leader() === 'b')
      await end()
      cluster.history.assertSafe()
    },
  )

  it('forceLoss() supersedes a leader in token mode, and refuses to in time mode', async () => {
    const token = await twoLeaders({ exclusivity: 'token' })
    await token.a.forceLoss('billing', 'superseded')
    await token.cluster.until(() => token.leader() === 'b')
    await token.end()
    token.cluster.history.assertSafe()

    const time = await twoLeaders()
    await expect(time.a.forceLoss('billing', 'superseded')).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    await time.end()
  })

  it('forceLoss() on a process that does not lead names the leader', async () => {
    const { b, end } = await twoLeaders()
    await expect(b.forceLoss('billing', 'revoked')).rejects.toThrow(
      "'b' does not lead election 'billing'; 'a' does",
    )
    await end()
  })

  it('a disconnected leader stays valid until its deadline, and no other process leads before that', async () => {
    const { cluster, a, leader, end } = await twoLeaders()
    a.disconnect()
    await cluster.advance(800)
    expect(leader()).toBe('a')
    await cluster.until(() => leader() === 'b')
    expect(String(cluster.history)).toMatch(/loses billing: expired\n.*leads billing with 2$/)
    a.reconnect()
    await end()
    cluster.history.assertSafe()
  })

  it('flap() revokes the leadership as often as asked', async () => {
    const { cluster, end } = await twoLeaders()
    await cluster.flap('billing', { times: 5, everyMs: 50 })
    await cluster.until(() => cluster.history.leading('billing').length > 0)
    expect(String(cluster.history).match(/loses billing: revoked/g)).toHaveLength(5)
    await end()
    cluster.history.assertSafe()
  })

  it('after crash() another process leads once the lease has run out', async () => {
    const { cluster, a, leader, end } = await twoLeaders()
    a.crash()
    expect(cluster.history.leading()).toEqual([])
    const since = cluster.clock.trueMs()
    await cluster.until(() => leader() === 'b')
    expect(cluster.clock.trueMs() - since).toBeGreaterThan(900)
    cluster.history.assertSafe()
    await expect(end()).rejects.toThrow(/'a' has crashed, so its work and its close\(\) never end/)
  })

  it('a crashed process runs no timer and no listener, even after a stall', async () => {
    const cluster = testCluster()
    const a = cluster.process('a')
    const { signal } = await cluster.run(a.election('billing').campaign())
    const ran = vi.fn<() => void>()
    signal.addEventListener('abort', ran)
    a.clock.setTimer(20, ran)
    a.crash()
    a.clock.setTimer(0, ran)
    await a.stall(100)
    await cluster.advance(5000)
    expect(ran).not.toHaveBeenCalled()
  })

  it.for([
    ['keeps', []],
    ['loses', ["a wrote 'outbox' with 1 after its lease had ended"]],
  ] as const)('judges a write during a planned stop that %s its lease', async ([lease, violations]) => {
    const cluster = testCluster()
    const a = cluster.process('a')
    const election = a.election('relay')
    void election.lead(async ({ lost, token }) => {
      await lost
      await new Promise<void>((resolve) => a.clock.setTimer(1500, resolve))
      cluster.history.effect({ resource: 'outbox', token })
    })
    await cluster.until(() => election.isLeader)
    void election.close()
    if (lease === 'loses') a.disconnect()
    await cluster.advance(2000)
    expect(String(cluster.history)).toContain('writes outbox with 1')
    expect(cluster.history.violations.map(({ message }) => message)).toEqual(violations)
  })

  it('in token mode, the id of a crashed process may lead again', async () => {
    const cluster = testCluster()
    const first = cluster.process('a')
    await cluster.run(first.election('billing', { exclusivity: 'token' }).campaign())
    first.crash()
    await cluster.run(cluster.process('a').election('billing', { exclusivity: 'token' }).campaign())
    expect(cluster.history.violations).toEqual([])
  })

  it('after a stall isValid() is false at once, and the signal aborts in the next timer phase', async () => {
    const { cluster, a, leader, end } = await twoLeaders()
    const [held] = cluster.history.leading('billing')
    await a.stall(3_000)
    expect(held?.isValid()).toBe(false)
    expect(leader()).toBe('b')
    await cluster.advance(10)
    expect(held?.signal.aborted).toBe(true)
    await end()
    cluster.history.assertSafe()
  })

  it('until() rejects with the history when it takes too long', async () => {
    const { cluster, end } = await twoLeaders()
    await expect(cluster.until(() => false, 100)).rejects.toThrow(/within 100 ms[\s\S]*leads billing with 1/)
    await end()
  })

  it('the same seed gives the same history', async () => {
    const histories = []
    for (let time = 0; time < 2; time++) {
      const { cluster, end } = await twoLeaders()
      await cluster.flap('billing', { times: 3, everyMs: 100 })
      await end()
      histories.push(String(cluster.history))
    }
    expect(histories[0]).toBe(histories[1])
  })
})

it('refuses a condition that returns a promise', async () => {
  await expect(testCluster().until((async () => false) as never)).rejects.toThrow('always true')
})

it('prints an error thrown by the work, which may be a failed assertion', async () => {
  const warned = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => warned.mockRestore())
  const cluster = testCluster()
  const a = cluster.process('a')
  const leading = a.election('billing').lead(() => Promise.reject(new Error('1 is not 2')))
  await cluster.until(() => a.failures.length > 0)
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('1 is not 2'), expect.anything())
  await cluster.run(Promise.all([a.backend.close(), leading]))
})

it('a process that starts later has the same date as the others', async () => {
  const cluster = testCluster()
  const first = cluster.process('a')
  await cluster.advance(3_600_000)
  expect(cluster.process('b').clock.wallMs()).toBe(first.clock.wallMs())
})

it('refuses a fault or an option that would do nothing', () => {
  expect(() => testCluster({ lease: 5000 } as never)).toThrow("did you mean 'leaseMs'?")
  const cluster = testCluster()
  const { backend } = cluster.process('a')
  for (const fault of ['revoke', 'loseSession', 'evidence'] as const)
    expect(() => cluster.space[fault](backend as never)).toThrow('must be a name')
})

it.each(['expired', 'session-lost', 'suspended'] as const)(
  'forces %s on a candidate with its own id and a long lease',
  async (reason) => {
    const cluster = testCluster()
    const a = cluster.process('a')
    const leadership = await cluster.run(
      a.election('x', { candidate: { id: 'web' }, leaseMs: 120_000 }).campaign(),
    )
    await a.forceLoss('x', reason)
    expect(await leadership.lost).toBe(reason)
  },
)

it('run() refuses a function', async () => {
  await expect(testCluster().run((() => 1) as never)).rejects.toThrow('run needs a promise')
})

it('starts the clocks of all processes at a given time', () => {
  const now = new Date('2027-03-01T02:59:00Z')
  expect(testCluster({ now }).process('a').clock.wallMs()).toBe(now.getTime())
  expect(() => testCluster({ now: new Date('soon') })).toThrow(
    expect.objectContaining({ code: 'INVALID_OPTIONS', details: expect.objectContaining({ option: 'now' }) }),
  )
})
