import { MongodbTable } from '../../../src/backends/mongodb/table.ts'
import { MongoServers } from '../mongodb.ts'
import { playTableRules } from '../table-rules.ts'

playTableRules(
  () => MongoServers.standalone(),
  ({ url }, prefix, o) => new MongodbTable(url, prefix, o),
)
