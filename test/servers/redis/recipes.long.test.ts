import { afterAll, beforeAll } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { testRecipes } from '../recipes.ts'
import { RedisServer } from '../redis.ts'

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.close())

testRecipes(() => redis({ database: server.url, leaseMs: 5000, onBackgroundFailure: () => undefined }))
