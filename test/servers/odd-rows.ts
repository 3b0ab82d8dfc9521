/** Rows that a database has after a fail-over to a server whose clock is behind. */
import { expect, it, onTestFinished } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import type { DatabaseOptions } from '../../src/backends/database/define-database.ts'
import { createElection } from '../../src/election/election.ts'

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

  it("a candidate warns once of a promoted standby's slow clock, but not of a long lease", async () => {
    const tables = await tablesOf('slow_clock')
    await candidate(tables, 'billing', 'former').campaign()
    const told: string[] = []
    const next = candidate(tables, 'billing', 'next', {
      onBackgroundFailure: ({ error }) => void told.push(String(error)),
      leaseMs: 10_000,
    })
    const warningsAfterCampaign = async (): Promise<number> => {
      await expect(next.campaign({ signal: AbortSignal.timeout(500) })).rejects.toMatchObject({
        code: 'CANCELLED',
      })
      return told.filter((text) => text.includes("server's clock is behind")).length
    }
    expect(await warningsAfterCampaign()).toBe(0)
    await tables.prolong()
    await expect.poll(warningsAfterCampaign).toBe(1)
    expect(await warningsAfterCampaign()).toBe(1)
  })
}
