import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ScriptedArbiter } from '../../test/support/scripted-arbiter.ts'
import { createElection, type Election } from './election.ts'

const parent = { id: 'parent', token: 7n, metadata: {} }

beforeEach(() => {
  vi.stubEnv('MANDATE_ELECTION', 'billing')
  vi.stubEnv('MANDATE_ID', 'parent')
  vi.stubEnv('MANDATE_TOKEN', '7')
  vi.stubEnv('MANDATE_TOKEN_SCOPE', 'scripted')
})
afterEach(() => void vi.unstubAllEnvs())

/** Makes one call of an election, in a program under `mandate run billing`. */
async function program(call: (election: Election) => Promise<unknown>, name = 'billing') {
  const arbiter = new ScriptedArbiter()
  const warnings: string[] = []
  const logger = { info: () => undefined, warn: (text: string) => void warnings.push(text) }
  const election = createElection({ name, backend: arbiter.backend, logger })
  const settle = () => arbiter.clock.advanceAsync(0)
  call(election).catch(() => undefined)
  await settle()
  const waitsFor = async (leader: typeof parent): Promise<void> => {
    arbiter.candidacies.at(-1)?.on.waiting()
    await settle()
    for (const observer of [...arbiter.observers]) observer.led(leader)
    await settle()
  }
  return { arbiter, election, warnings, settle, waitsFor }
}

const campaign = (election: Election) => election.campaign()

describe('a program under `mandate run`', () => {
  it.for<[string, (election: Election) => Promise<unknown>]>([
    ['lead', (election) => election.lead(() => undefined)],
    ['start', (election) => election.start()],
    ['campaign', campaign],
  ])('is warned once if %s() waits for that parent', async ([, call]) => {
    const { arbiter, warnings, waitsFor } = await program(call)
    expect(warnings).toEqual([])
    await waitsFor(parent)
    expect(warnings).toEqual([expect.stringMatching(/without `mandate run`.*or remove the election/)])

    arbiter.candidacy.on.ended({ reason: 'expired' })
    await arbiter.clock.advanceAsync(500)
    expect(arbiter.candidacies).toHaveLength(2)
    await waitsFor(parent)
    expect(warnings).toHaveLength(1)
  })

  it('is not warned if it only observes', async () => {
    const { warnings, waitsFor } = await program((election) => election.current())
    await waitsFor(parent)
    expect(warnings).toEqual([])
  })

  it('is not warned of a single attempt, which does not wait', async () => {
    const { warnings, waitsFor } = await program((election) => election.tryCampaign())
    await waitsFor(parent)
    expect(warnings).toEqual([])
  })

  it('does not read the leader of an election with another name', async () => {
    const { arbiter, warnings, settle } = await program(campaign, 'reports')
    arbiter.candidacy.on.waiting()
    await settle()
    expect(arbiter.observers).toEqual([])
    expect(warnings).toEqual([])
  })

  it('is not warned on another store, even if the id and the token are the same', async () => {
    vi.stubEnv('MANDATE_TOKEN_SCOPE', 'another store')
    const { warnings, waitsFor } = await program(campaign)
    await waitsFor(parent)
    expect(warnings).toEqual([])
  })

  it.for([{ id: 'other' }, { token: 8n }])('is not warned of another leader: %o', async (difference) => {
    const { warnings, waitsFor } = await program(campaign)
    await waitsFor({ ...parent, ...difference })
    expect(warnings).toEqual([])
  })

  it.for(['hangs', 'fails'])('wins although the read of the leader %s', async (fault) => {
    const { arbiter, election, warnings, settle } = await program(campaign)
    arbiter.candidacy.on.waiting()
    await settle()
    expect(arbiter.observers).toHaveLength(1)
    if (fault === 'fails') arbiter.observers[0]?.unknown(new Error('the store is down'))
    await settle()
    arbiter.candidacy.win(8n)
    await settle()
    expect(election.isLeader).toBe(true)
    expect([...warnings, ...arbiter.reports]).toEqual([])
  })
})
