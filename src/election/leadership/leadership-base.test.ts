import { describe, expect, it, onTestFinished } from 'vitest'
import type { CampaignOptions } from '../campaign/campaign.ts'
import { createElection } from '../election.ts'
import { HeldLeadership } from './leadership.ts'
import { listen } from '../../observability/channels.ts'
import { ScriptedArbiter } from '../../../test/support/scripted-arbiter.ts'

async function leading(options: CampaignOptions = {}) {
  const arbiter = new ScriptedArbiter()
  const campaign = createElection({ name: 'billing', backend: arbiter.backend }).campaign(options)
  await arbiter.clock.advanceAsync(0)
  const { candidacy, clock } = arbiter
  candidacy.win(7n)
  const leadership = await campaign
  if (!(leadership instanceof HeldLeadership)) throw new Error('the leadership has no token')
  return { arbiter, candidacy, clock, leadership }
}

describe("an operator's handover request", () => {
  it.each([
    [null, 'resigned', ['leave']],
    ['you', 'transferred', ['transfer you', 'leave']],
  ])('with the successor %s ends the leadership as %s', async (to, reason, calls) => {
    const { candidacy, clock, leadership } = await leading()
    expect(leadership.wasAskedToResign).toBe(false)
    candidacy.on.handoverRequested?.({ to })
    await clock.advanceAsync(0)
    expect([leadership.reason, leadership.wasAskedToResign, candidacy.calls]).toEqual([reason, true, calls])
  })

  it('reaches onHandoverRequest once, although the operator repeats it', async () => {
    const requests: unknown[] = []
    const { candidacy } = await leading({ onHandoverRequest: (request) => void requests.push(request) })
    candidacy.on.handoverRequested?.({ to: 'you' })
    candidacy.on.handoverRequested?.({ to: 'you' })
    expect(requests).toEqual([{ to: 'you' }])
  })
})

describe('the requests of a leadership', () => {
  it("carry the caller's signal", async () => {
    const { candidacy, leadership } = await leading()
    const caller = new AbortController()
    await leadership.proclaim({}, { signal: caller.signal })
    await leadership.transfer('you', { signal: caller.signal })
    caller.abort()
    expect(candidacy.signals.map((signal) => signal?.aborted)).toEqual([true, true])
  })

  it('release the election after a transfer that failed, whose result is unknown', async () => {
    const { arbiter, candidacy, leadership } = await leading()
    candidacy.transfers = () => Promise.reject(new Error('broken'))
    expect(await leadership.transfer('you')).toBe('unknown')
    expect(candidacy.calls).toEqual(['transfer you', 'leave'])
    expect(arbiter.reports).toMatchObject([{ error: { message: 'broken' } }])
  })

  it('do not transfer an election that the store has taken away in the meantime', async () => {
    const { candidacy, leadership } = await leading()
    const answer = leadership.transfer('you')
    candidacy.on.ended({ reason: 'revoked' })
    expect([await answer, candidacy.calls]).toEqual(['refused', []])
  })

  it('do not report a failed release that the session has already reported', async () => {
    const { arbiter, candidacy, leadership } = await leading()
    candidacy.hasReported = true
    candidacy.leaves = () => Promise.resolve('unknown')
    await leadership.resign()
    expect(arbiter.reports).toEqual([])
  })
})

describe('looking at a leadership without ending it', () => {
  it('shows the deadline to the simulator at once, and to jobs after a check has found it', async () => {
    const { clock, leadership } = await leading()
    const check = () => ({ seemsValid: leadership.seemsValid(), wasFoundExpired: leadership.wasFoundExpired })
    clock.stall(leadership.remainingMs() - 1)
    expect(check()).toEqual({ seemsValid: true, wasFoundExpired: false })
    clock.stall(1)
    expect(check()).toEqual({ seemsValid: false, wasFoundExpired: false })
    leadership.isValid()
    expect(check()).toEqual({ seemsValid: false, wasFoundExpired: true })
  })

  it('shows a resignation', async () => {
    const { leadership } = await leading()
    await leadership.resign()
    expect(leadership.seemsValid()).toBe(false)
  })
})

it('publishes its win and its end', async () => {
  const heard: unknown[] = []
  for (const channel of ['mandate:elected', 'mandate:lost'] as const)
    onTestFinished(listen(channel, (message) => void heard.push(message)))
  await (await leading()).leadership.resign()
  expect(heard).toMatchObject([
    { election: 'billing', token: '7', tokenScope: 'scripted' },
    { election: 'billing', token: '7', reason: 'resigned' },
  ])
})
