import { it, onTestFinished } from 'vitest'
import { playDeaths } from '../proof-of-death.ts'
import { RedisServer } from '../redis.ts'

it.runIf(process.platform === 'linux')(
  'a killed process is replaced on its machine without waiting for its lease',
  async () => {
    const server = await RedisServer.start()
    onTestFinished(() => server.close())
    await server.age('mandate')
    await playDeaths('redis', { database: server.url, leaseMs: 600_000 })
  },
)
