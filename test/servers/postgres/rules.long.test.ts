import { sourceOf } from '../../../src/backends/postgres/clients.ts'
import { PostgresTable } from '../../../src/backends/postgres/table.ts'
import { PostgresServer } from '../postgres.ts'
import { playTableRules } from '../table-rules.ts'

playTableRules(
  () => PostgresServer.start(),
  ({ url }, prefix, o) => new PostgresTable(sourceOf(url, o.connectMs), prefix, o),
)
