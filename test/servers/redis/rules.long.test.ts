import { RedisTable } from '../../../src/backends/redis/table.ts'
import { RedisServer } from '../redis.ts'
import { playTableRules } from '../table-rules.ts'

playTableRules(
  () => RedisServer.start(),
  ({ url }, prefix, o) => new RedisTable(url, prefix, o),
)
