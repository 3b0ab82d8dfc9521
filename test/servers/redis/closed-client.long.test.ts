import { it, onTestFinished } from 'vitest'
import { playClosedClients } from '../closed-client.ts'
import { RedisServer } from '../redis.ts'

it('leaves a client closed that the application has closed, and lets the process end', async () => {
  const server = await RedisServer.start()
  onTestFinished(() => server.close())
  await playClosedClients(server.url, ['ioredis', 'node-redis'])
})
