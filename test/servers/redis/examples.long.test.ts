import { expect, it } from 'vitest'
import { startReplicas } from '../../examples/replicas.ts'
import { RedisServer } from '../redis.ts'

it('bullmq: each report is put into the queue once', async () => {
  const server = await RedisServer.start()
  try {
    const replicas = startReplicas('bullmq/main.js', 2, { REDIS_URL: server.url })
    await expect.poll(() => replicas.lines().length, { timeout: 60_000 }).toBeGreaterThan(2)
    await replicas.stop()
    expect(replicas.lines()).toEqual([...new Set(replicas.lines())])
  } finally {
    await server.close()
  }
})
