import { Redis } from 'ioredis'
import { createClient } from 'redis'
import { afterAll, beforeAll } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { testBusyPools } from '../busy-pool.ts'
import { RedisServer } from '../redis.ts'

let server: RedisServer
beforeAll(async () => {
  server = await RedisServer.start()
  await server.age('mandate')
})
afterAll(() => server.close())

/** A client has one connection, which a blocking command occupies. */
const blockedBy = (pop: () => Promise<unknown>) => async () => {
  const popped = pop()
  return () => Promise.all([server.operator.lpush('tasks', 'one'), popped])
}

testBusyPools([
  {
    client: 'client of ioredis',
    open() {
      const database = new Redis(`redis://${server.address}`)
      const fill = blockedBy(() => database.blpop('tasks', 0))
      return { backend: redis({ database }), fill, close: () => database.quit() }
    },
  },
  {
    client: 'client of node-redis',
    async open() {
      const database = await createClient({ url: `redis://${server.address}` }).connect()
      const fill = blockedBy(() => database.blPop('tasks', 0))
      return { backend: redis({ database }), fill, close: () => database.close() }
    },
  },
])
