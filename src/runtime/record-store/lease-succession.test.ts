/** Tests successive candidacies of one process in one election, which look identical in the record. */
import { describe, expect, it } from 'vitest'
import { fakeLeaseServer } from '../../../test/support/fake-lease-store.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import type { CandidacyRequest } from '../../contract/backend.ts'
import { recordSession } from '../../../test/support/record-session.ts'

const timing = { leaseMs: 900, maxClockDrift: 0.01, tickMs: 1 }
const billing: CandidacyRequest = { election: 'billing', exclusivity: 'time', priority: 0, metadata: {} }

/** A session whose releases take 100 ms to reach the server. */
async function leading() {
  const clock = manualClock()
  const server = fakeLeaseServer(clock)
  const env = { clock, random: seededRandom(1), report: () => undefined }
  const session = recordSession(server.connect('a', { clock }), env, { candidateId: 'a' }, { timing })
  const heard: string[] = []
  const stand = (name: string) =>
    session.enter(billing, {
      waiting: () => undefined,
      won: () => heard.push(`${name} won`),
      renewed: () => undefined,
      ended: ({ reason }) => heard.push(`${name} ended: ${reason}`),
    })
  const first = stand('first')
  await clock.advanceAsync(10)
  server.fate = ({ next }) => (next?.holder === '' ? { toServerMs: 100 } : {})
  return { clock, server, session, heard, stand, first }
}

describe('the release of an earlier candidacy', () => {
  it('delays all later candidacies, even if one in between ended before it could start', async () => {
    const { clock, heard, stand, first } = await leading()
    void first.leave({})
    void stand('second').leave({})
    stand('third')
    await clock.advanceAsync(2000)
    expect(heard).toEqual(['first won', 'third won'])
  })

  it('delays closing the session, even if the next candidacy ended before it could start', async () => {
    const { clock, server, session, stand, first } = await leading()
    void first.leave({})
    void stand('second').leave({})
    let closed = false
    void session.close({}).then(() => (closed = true))
    await clock.advanceAsync(50)
    expect(closed).toBe(false)
    await clock.advanceAsync(60)
    expect(closed).toBe(true)
    expect(server.record('billing')?.holder).toBe('')
  })
})
