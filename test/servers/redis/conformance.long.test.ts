import { databaseCapabilities } from '../../../src/backends/database/define-database.ts'
import { redis } from '../../../src/backends/redis.ts'
import { playOnDatabase } from '../database-conformance.ts'
import { RedisServer } from '../redis.ts'

playOnDatabase({
  name: 'redis',
  capabilities: databaseCapabilities,
  start: () => RedisServer.start(),
  backend: (address, options) => redis({ database: `redis://${address}`, ...options }),
  prepare: (server, prefix) => server.age(prefix),
  edits: ({ operator }, prefix) => ({
    reassign: async () => {
      const { session, holder } = await operator.hgetall(`{${prefix}}:election:reports`)
      await operator.hset(`{${prefix}}:election:billing`, { session, holder })
    },
    prolong: async () => {
      const [id, ends, lease] = String(await operator.hget(`{${prefix}}:sessions`, 'former')).split(' ')
      await operator.hset(`{${prefix}}:sessions`, 'former', `${id} ${Number(ends) + 86_400e6} ${lease}`)
    },
    overwrite: (name, text) => operator.hset(`{${prefix}}:election:${name}`, 'metadata', text ?? ''),
  }),
  isRequest: (piece) => /\beval/i.test(piece.toString('latin1')),
})
