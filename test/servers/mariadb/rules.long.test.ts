import { expect, it } from 'vitest'
import { sourceOf } from '../../../src/backends/mysql/clients.ts'
import { MysqlTable } from '../../../src/backends/mysql/table.ts'
import { MysqlServer, urlOf } from '../mysql.ts'
import { call, playTableRules } from '../table-rules.ts'

const scene = playTableRules(
  () => MysqlServer.start(),
  ({ address }, prefix, o) => new MysqlTable(sourceOf(urlOf(address)), prefix, o),
)

it('a former primary takes no renewal, win or memo, even from a user who is exempt from read_only', async () => {
  const { server, table, a } = await scene()
  const [expiry, operator] = [await a.expiry(), await server.client()]
  const bid = { name: 'job', token: 0n, above: 0n, metadata: '{}', exclusivity: 'time' } as const
  await operator.query('SET GLOBAL read_only = 1')
  await Promise.allSettled([
    a.renew(expiry, [bid]),
    table.swap([{ name: 'memo', from: null, to: 'one' }], call),
  ])
  await operator.query('SET GLOBAL read_only = 0')
  expect(await a.view(['job', 'memo'])).toMatchObject({ own: { expiresAtUs: expiry }, rows: [] })
})
