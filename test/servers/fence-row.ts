/** The recipe "Any other database" of docs/guides/fencing.md, as tests for a real server. */
import { Sequelize, type Transaction } from 'sequelize'
import { expect, it, onTestFinished } from 'vitest'
import { documentedCode } from '../conformance/documented-example.ts'

const recipe = documentedCode('guides/fencing', '## Any other database', 'sql')
const [, mysqlLimit = '', postgresLimit = '', update = ''] =
  /^(.*); -- .*PostgreSQL: (.*)\n(.*)/m.exec(recipe) ?? []

/** The statements that start a test with the recipe's row, and with an empty table for the fenced writes. */
export const freshTables = [
  'DROP TABLE IF EXISTS fences, invoices',
  'CREATE TABLE invoices (author VARCHAR(99))',
  ...Array.from(recipe.matchAll(/^-- Once: (.*)/gm), ([, statement = '']) => statement),
]

/** These two are the same number as a double. */
export const [FORMER, NEWER] = [2n ** 60n, 2n ** 60n + 1n]

export function testFenceRow(dialect: 'mysql' | 'postgres', url: () => string): void {
  const printedLimit = dialect === 'mysql' ? mysqlLimit : postgresLimit

  async function scene() {
    const db = new Sequelize(url(), { logging: false })
    onTestFinished(() => db.close())
    for (const statement of freshTables) await db.query(statement)
    const write = async (token: bigint, author: string, transaction: Transaction, limit = printedLimit) => {
      await db.query(limit, { transaction })
      const [, result] = await db.query(update, { replacements: { token }, transaction })
      const { affectedRows, rowCount } = result as { affectedRows?: number; rowCount?: number }
      if ((affectedRows ?? rowCount) === 0) throw new Error('stale token')
      await db.query(`INSERT INTO invoices VALUES ('${author}')`, { transaction })
    }
    return {
      db,
      write,
      commit: (token: bigint, author: string) => db.transaction((each) => write(token, author, each)),
      authors: async () => (await db.query('SELECT author FROM invoices ORDER BY author'))[0],
    }
  }

  it('the fence row lets a valid leader write twice, and refuses it once its successor has written', async () => {
    const { commit, authors } = await scene()
    await commit(FORMER, 'a1')
    await commit(FORMER, 'a2')
    await commit(NEWER, 'b1')
    await expect(commit(FORMER, 'a3')).rejects.toThrow('stale token')
    expect(await authors()).toEqual([{ author: 'a1' }, { author: 'a2' }, { author: 'b1' }])
  })

  it('the fence row lets a successor write although the former leader is frozen in its transaction', async () => {
    const { db, write, commit, authors } = await scene()
    const frozen = db.transaction(async (transaction) => {
      await write(FORMER, 'frozen', transaction, printedLimit.replace('20', '3'))
      await commit(NEWER, 'successor')
    })
    await expect(frozen).rejects.toThrow(/connection/i)
    expect(await authors()).toEqual([{ author: 'successor' }])
  })
}
