/** What the guards of PostgreSQL and MySQL share, on pools that reach no server. */
import { describe, expect, it } from 'vitest'
import { createMandate, type Lock } from '../../app/index.ts'
import { memory } from '../../backends/memory.ts'
import { mysqlGuard } from '../mysql-guard.ts'
import { postgresGuard } from '../postgres-guard.ts'
import { fencesIn } from './fence-source.ts'

/** Accepts every token, and fails the statement `failing`. */
function poolThatFails(failing?: string) {
  const client = {
    query: async (text: string) => {
      if (text === failing) throw new Error('the answer was lost')
      return { rows: [{}] }
    },
    release() {},
    destroy() {},
  }
  return { on() {}, connect: async () => client, getConnection: async () => client }
}

describe.for([
  ['PostgreSQL', (failing?: string) => postgresGuard({ elections: 'mandate', pool: poolThatFails(failing) })],
  ['MySQL', (failing?: string) => mysqlGuard({ elections: 'mandate', pool: poolThatFails(failing) })],
] as const)('on %s', ([, guardThatFails]) => {
  /** Returns the token of a holder, which is null unless it counts as read, and that of the next holder in its process. */
  async function tokensAfter(transaction: (lock: Lock) => Promise<unknown>): Promise<(string | null)[]> {
    await using shop = createMandate({ name: 'shop', backend: memory(), logger: false })
    const [first, next] = await Promise.all([
      shop.lock('seat', (lock) => transaction(lock).then(() => lock)),
      shop.lock('seat', (lock) => String(lock.token)),
    ])
    return [first.toJSON().token, next]
  }

  it('a committed transaction repays the loan of its token', async () => {
    const [first] = await tokensAfter((lock) => guardThatFails().transaction(lock, () => {}))
    expect(first).toBeNull()
  })

  it('a failed transaction keeps its loan, because its COMMIT may still be on its way', async () => {
    const [first, next] = await tokensAfter((lock) =>
      expect(guardThatFails('COMMIT').transaction(lock, () => {})).rejects.toThrow('the answer was lost'),
    )
    expect(first).not.toBeNull()
    expect(BigInt(next!)).toBeGreaterThan(BigInt(first!))
  })
})

it("a list's fences are checked in sorted order, so that two transactions cannot deadlock", async () => {
  const lockOf = (electionName: string) => ({ electionName, token: 1n, tokenScope: 'postgres:1' })
  const list = { locks: ['b', 'c', 'a'].map(lockOf) }
  expect(fencesIn(list).map(({ election }) => election)).toEqual(['a', 'b', 'c'])

  const sent: string[] = []
  const client = { query: async (text: string) => (sent.push(text), { rows: [{}] }) }
  await postgresGuard({ elections: 'mandate' }).check(client, list)
  const checked = sent.flatMap((text) => /set_config\('mandate.election', '(\w+)'/.exec(text)?.[1] ?? [])
  expect(checked.map((hex) => Buffer.from(hex, 'hex').toString())).toEqual(['a', 'b', 'c'])
})
