/** Rows that a database has after a failover to a server whose clock is behind. */
import { expect, it, onTestFinished } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import type { DatabaseOptions } from '../../src/backends/database/define-database.ts'
import { createElection } from '../../src/election/election.ts'
import { manualClock } from '../../src/testing/manual-clock.ts'

export interface RowEdits {
  /** Gives the election `billing` to the leader of `reports`, and keeps its token. */
  reassign(): Promise<unknown>
  /** Adds a day to the session of the candidate `former`. */
  prolong(): Promise<unknown>
}

interface Tables extends RowEdits {
  backend(options: DatabaseOptions): Backend
}

function candidate(tables: Tables, name: string, id: string, options: DatabaseOptions = {}) {
  const backend = tables.backend({ leaseMs: 600_000, ...options })
  const election = createElection({ name, candidate: { id }, backend })
  onTestFinished(() => election.close())
  return election
}

export function playOddRows(tablesOf: (prefix: string) => Promise<Tables>): void {
  it('a release leaves a rival alone that got the same token from a promoted standby', async () => {
    const tables = await tablesOf('same_token')
    const leadership = await candidate(tables, 'billing', 'former').campaign()
    await candidate(tables, 'reports', 'rival').campaign()
    await tables.reassign()
    await leadership.resign()
    const leader = { id: 'rival', token: leadership.token }
    expect(await candidate(tables, 'billing', 'observer').current()).toMatchObject({ leader })
  })

  it("replaces a dead leader after one lease, although the server's clock was set back", async () => {
    const tables = await tablesOf('slow_clock')
    // Its clock stands still, so it never renews.
    const former = await candidate(tables, 'billing', 'former', {
      leaseMs: 3000,
      clock: manualClock(),
    }).campaign()
    await tables.prolong()
    expect((await candidate(tables, 'billing', 'next').campaign()).token).toBeGreaterThan(former.token)
  })
}
