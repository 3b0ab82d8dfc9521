/** The recipe "Any other database" of docs/guides/fencing.md, as tests for a real server. */
import { Sequelize, UniqueConstraintError, type Transaction } from 'sequelize'
import { expect, it, onTestFinished } from 'vitest'
import { documentedCode } from '../conformance/documented-example.ts'
import { sellWithPause } from '../support/fencing/paused-sale.ts'

const recipe = documentedCode('guides/fencing', '### Any other database', 'sql')
const [create = '', insert = '', mysqlLimit = '', update = ''] = recipe.match(/^[A-Z].*?(?=;)/gm) ?? []
const postgresLimit = /PostgreSQL: (.*)/.exec(recipe)?.[1] ?? ''

/** The statements that start a test with empty tables for the tokens and for the fenced writes. */
export const freshTables = [
  'DROP TABLE IF EXISTS fences, invoices',
  'CREATE TABLE invoices (author VARCHAR(99))',
  create,
]

/** These two are the same number as a double. */
export const [FORMER, NEWER] = [2n ** 60n, 2n ** 60n + 1n]

interface Holder {
  readonly electionName: string
  readonly token: bigint
}

const billing = (token: bigint): Holder => ({ electionName: 'billing', token })

export function testFenceRow(dialect: 'mysql' | 'postgres', url: () => string): void {
  const printedLimit = dialect === 'mysql' ? mysqlLimit : postgresLimit

  async function scene() {
    const db = new Sequelize(url(), { logging: false })
    onTestFinished(() => db.close())
    for (const statement of freshTables) await db.query(statement)

    async function fenced(
      { electionName: election, token }: Holder,
      work: (transaction: Transaction) => Promise<unknown>,
      limit = printedLimit,
    ): Promise<void> {
      await db.query(insert, { replacements: { election } }).catch((error: unknown) => {
        if (!(error instanceof UniqueConstraintError)) throw error
      })
      await db.transaction(async (transaction) => {
        await db.query(limit, { transaction })
        const [, result] = await db.query(update, { replacements: { election, token }, transaction })
        const { affectedRows, rowCount } = result as { affectedRows?: number; rowCount?: number }
        if ((affectedRows ?? rowCount) === 0) throw new Error('stale token')
        await work(transaction)
      })
    }
    const write = (author: string, transaction: Transaction) =>
      db.query(`INSERT INTO invoices VALUES ('${author}')`, { transaction })
    return {
      fenced,
      write,
      commit: (holder: Holder, author: string) => fenced(holder, (transaction) => write(author, transaction)),
      authors: async () => (await db.query('SELECT author FROM invoices ORDER BY author'))[0],
    }
  }

  it('the fence row lets a valid leader write twice, and refuses it once its successor has written', async () => {
    const { commit, authors } = await scene()
    await commit(billing(FORMER), 'a1')
    await commit(billing(FORMER), 'a2')
    await commit(billing(NEWER), 'b1')
    await expect(commit(billing(FORMER), 'a3')).rejects.toThrow('stale token')
    expect(await authors()).toEqual([{ author: 'a1' }, { author: 'a2' }, { author: 'b1' }])
  })

  it('the fence row of one election does not shut out another, whose token is lower', async () => {
    const { commit, authors } = await scene()
    await commit({ electionName: 'shop.lock.seat', token: NEWER }, 'lock')
    await commit(billing(FORMER), 'loop')
    expect(await authors()).toEqual([{ author: 'lock' }, { author: 'loop' }])
  })

  it('the fence row lets a successor write although the former leader is frozen in its transaction', async () => {
    const { fenced, write, commit, authors } = await scene()
    const freeze = async (transaction: Transaction) => {
      await write('frozen', transaction)
      await commit(billing(NEWER), 'successor')
    }
    await expect(fenced(billing(FORMER), freeze, printedLimit.replace('20', '3'))).rejects.toThrow(
      /connection/i,
    )
    expect(await authors()).toEqual([{ author: 'successor' }])
  })

  it('the fence row refuses the holder of a new lock that was paused after its read', async () => {
    const { fenced, commit, authors } = await scene()
    const refusal = await sellWithPause(({ shop, pause }) =>
      shop.lock('seat:17', async (lock) => {
        await fenced(lock, async () => undefined)
        if ((await authors()).length > 0) throw new Error('sold out')
        await pause()
        await commit(lock, 'buyer')
      }),
    )
    expect(await authors()).toEqual([{ author: 'buyer' }])
    expect(refusal).toMatchObject({ message: 'stale token' })
  })
}
