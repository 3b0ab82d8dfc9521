import { sourceOf } from '../../../src/backends/mysql/clients.ts'
import { MysqlTable } from '../../../src/backends/mysql/table.ts'
import { MysqlServer, urlOf } from '../mysql.ts'
import { playTableRules } from '../table-rules.ts'

playTableRules(
  () => MysqlServer.start(),
  ({ address }, prefix, o) => new MysqlTable(sourceOf(urlOf(address)), prefix, o),
)
