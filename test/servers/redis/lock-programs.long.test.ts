import { afterAll, beforeAll } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { playLockPrograms } from '../lock-programs.ts'
import { RedisServer } from '../redis.ts'

let server: RedisServer

beforeAll(async () => void (server = await RedisServer.start()))
afterAll(() => server.close())

playLockPrograms(
  () => server,
  (address, options) => redis({ ...options, database: `redis://${address}` }),
)
