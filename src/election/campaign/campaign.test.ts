import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { describe, expect, it } from 'vitest'
import { createElection } from '../election.ts'
import { MandateError, isMandateError } from '../../errors.ts'
import { ScriptedArbiter, settle } from '../../../test/support/scripted-arbiter.ts'
import { testCluster } from '../../testing/test-cluster.ts'

function scripted() {
  const arbiter = new ScriptedArbiter()
  const election = createElection({ name: 'billing', backend: arbiter.backend })
  const { clock } = arbiter
  const controller = new AbortController()
  const campaign = async (signal?: AbortSignal) => {
    const leadership = election.campaign({ signal })
    leadership.catch(() => undefined)
    await clock.advanceAsync(0)
    return { leadership }
  }
  return { arbiter, election, clock, controller, campaign }
}

describe('campaign()', () => {
  it('passes its options to the backend, and resolves with what was granted', async () => {
    const arbiter = new ScriptedArbiter()
    const election = createElection({
      name: 'billing',
      backend: arbiter.backend,
      exclusivity: 'token',
      candidate: { id: 'worker-1', priority: 5, metadata: { address: '10.0.0.1' } },
    })
    const campaign = election.campaign()
    await arbiter.clock.advanceAsync(0)
    expect(arbiter.candidacy.request).toEqual({
      election: 'billing',
      exclusivity: 'token',
      priority: 5,
      metadata: { address: '10.0.0.1' },
    })
    arbiter.candidacy.win(42n)
    const leadership = await campaign
    expect(leadership).toMatchObject({
      token: 42n,
      tokenScope: 'scripted',
      candidateId: 'worker-1',
      electionName: 'billing',
      exclusivity: 'token',
    })
  })

  it('rejects with the error of a refusal, and can be called again', async () => {
    const { arbiter, election, campaign } = scripted()
    const first = await campaign()
    const cause = new MandateError('FORBIDDEN', 'no', { reason: 'no' })
    arbiter.candidacy.on.ended({ reason: 'refused', cause })
    await expect(first.leadership).rejects.toBe(cause)
    const second = await campaign()
    arbiter.candidacy.win(1n)
    expect((await second.leadership).isValid()).toBe(true)
    await election.close()
  })

  it('releases a win whose lease has expired in transit, and campaigns again (redlock#296)', async () => {
    const losses: unknown[] = []
    const listen = (message: unknown): number => losses.push(message)
    subscribe('mandate:lost', listen)
    const { arbiter, clock, campaign } = scripted()
    const { leadership } = await campaign()
    const first = arbiter.candidacy
    const stale = first.renewal()
    clock.advance(1000)
    first.win(1n, stale)
    await clock.advanceAsync(0)
    expect(first.calls).toEqual(['leave'])
    await clock.advanceAsync(100)
    expect(arbiter.candidacies).toHaveLength(2)
    arbiter.candidacy.win(2n)
    expect((await leadership).token).toBe(2n)
    expect(arbiter.sessions).toEqual(['open'])
    unsubscribe('mandate:lost', listen)
    expect(losses).toEqual([])
  })

  it('campaigns again on a new session if its session ended while it waited (etcd#11456)', async () => {
    const { arbiter, clock, campaign } = scripted()
    const { leadership } = await campaign()
    arbiter.candidacy.on.ended({ reason: 'session-lost' })
    await clock.advanceAsync(100)
    expect(arbiter.sessions).toEqual(['open', 'open', 'close'])
    arbiter.candidacy.win(3n)
    expect((await leadership).token).toBe(3n)
  })

  it('reports and retries a failure of the arbiter once a session has been open', async () => {
    const { arbiter, clock, campaign } = scripted()
    const { leadership } = await campaign()
    const away = new MandateError('BACKEND_UNAVAILABLE', 'away', {})
    arbiter.failures.push(away, away)
    arbiter.candidacy.on.ended({ reason: 'session-lost' })
    await clock.advanceAsync(1000)
    expect(arbiter.reports.map((report) => report.error)).toEqual([away, away])
    arbiter.candidacy.win(3n)
    expect((await leadership).token).toBe(3n)
  })

  it('rejects if the first session cannot be opened, and can be called again', async () => {
    const { arbiter, campaign } = scripted()
    arbiter.failures.push(new MandateError('BACKEND_UNAVAILABLE', 'away', {}))
    const first = await campaign()
    await expect(first.leadership).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
    const second = await campaign()
    arbiter.candidacy.win(1n)
    expect((await second.leadership).token).toBe(1n)
  })

  it('is refused while another campaign or leadership has the same id, in any election object', async () => {
    const { arbiter, election, campaign } = scripted()
    const { leadership } = await campaign()
    await expect(election.campaign()).rejects.toMatchObject({ code: 'DUPLICATE_ID', details: { id: 'me' } })
    await expect(election.lead(() => 1)).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
    const other = createElection({ name: 'billing', backend: arbiter.backend })
    await expect(other.campaign()).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
    arbiter.candidacy.win(1n)
    const won = await leadership
    await expect(election.campaign()).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
    expect(won.isValid()).toBe(true)
  })

  it('after a loss, campaigns only when the old candidacy is released', async () => {
    const { arbiter, clock, campaign } = scripted()
    const first = await campaign()
    const old = arbiter.candidacy
    old.win(1n)
    const lost = await first.leadership
    let left = (): void => undefined
    old.leaves = () => new Promise((resolve) => (left = () => resolve('left')))
    clock.stall(2000)
    // The signal has not aborted yet, but this process knows of the loss.
    expect(lost.isValid()).toBe(false)
    const second = await campaign()
    expect(arbiter.candidacies).toHaveLength(1)
    left()
    await clock.advanceAsync(0)
    expect(arbiter.candidacies).toHaveLength(2)
    arbiter.candidacy.win(2n)
    expect((await second.leadership).token).toBe(2n)
  })
})

describe('a cancelled campaign never wins later', () => {
  it('if the signal has already aborted: nothing is opened', async () => {
    const { arbiter, campaign } = scripted()
    const { leadership } = await campaign(AbortSignal.abort('enough'))
    await expect(leadership).rejects.toMatchObject({ code: 'CANCELLED', details: { reason: 'enough' } })
    expect(arbiter.sessions).toEqual([])
  })

  it('while it waits: rejects after the release', async () => {
    const { arbiter, clock, controller, campaign } = scripted()
    const { leadership } = await campaign(controller.signal)
    let left = (): void => undefined
    arbiter.candidacy.leaves = () => new Promise((resolve) => (left = () => resolve('left')))
    controller.abort()
    let settled = false
    leadership.catch(() => (settled = true))
    await clock.advanceAsync(0)
    expect(settled).toBe(false)
    left()
    await expect(leadership).rejects.toMatchObject({ code: 'CANCELLED' })
  })

  it('just before or after the win: the win is released', async () => {
    for (const order of ['abort first', 'win first'] as const) {
      const { arbiter, controller, campaign } = scripted()
      const { leadership } = await campaign(controller.signal)
      if (order === 'abort first') controller.abort()
      arbiter.candidacy.win(1n)
      if (order === 'win first') controller.abort()
      await expect(leadership).rejects.toMatchObject({ code: 'CANCELLED' })
      expect(arbiter.candidacy.calls).toEqual(['leave'])
    }
  })

  it('if the release is not answered: rejects, and reports the failure', async () => {
    const { arbiter, controller, campaign } = scripted()
    const { leadership } = await campaign(controller.signal)
    arbiter.candidacy.leaves = () => Promise.resolve('unknown')
    controller.abort()
    await expect(leadership).rejects.toMatchObject({ code: 'CANCELLED' })
    expect(arbiter.reports).toHaveLength(1)
  })

  it('at any point in a handover: it has either led, or the next candidate leads without waiting for a lease', async () => {
    const outcomes = new Set<string>()
    for (let replyMs = 0; replyMs <= 40; replyMs += 4) {
      const cluster = testCluster()
      const [a, c] = [cluster.process('a').election('billing'), cluster.process('c').election('billing')]
      const { backend } = cluster.process('b')
      const leader = await cluster.run(a.campaign())
      const controller = new AbortController()
      const ghost = createElection({ name: 'billing', backend }).campaign({ signal: controller.signal })
      const settled = ghost.then(
        () => 'led',
        (error: unknown) => (isMandateError(error, 'CANCELLED') ? 'cancelled' : 'failed'),
      )
      await cluster.advance(50)
      cluster.space.delayReplies(backend, replyMs)
      const resigned = leader.resign()
      cluster.clock.setTimer(20, () => controller.abort())
      const outcome = await cluster.run(settled, 500)
      outcomes.add(outcome)
      await cluster.run(resigned, 500)
      if (outcome === 'cancelled') expect((await cluster.run(c.campaign(), 100)).isValid()).toBe(true)
      else expect((await ghost).isValid()).toBe(true)
    }
    expect([...outcomes]).toEqual(['led', 'cancelled'])
  })

  it('leaves neither a timer nor a session behind', async () => {
    const cluster = testCluster()
    await cluster.run(cluster.process('a').election('billing').campaign())
    const process = cluster.process('b')
    const b = process.election('billing')
    const controller = new AbortController()
    const waiting = b.campaign({ signal: controller.signal }).catch((error: unknown) => error)
    await cluster.advance(500)
    controller.abort()
    expect(await cluster.run(waiting)).toMatchObject({ code: 'CANCELLED' })
    await settle(cluster.clock, b.close())
    expect(process.clock.pendingTimers()).toBe(0)
  })
})
