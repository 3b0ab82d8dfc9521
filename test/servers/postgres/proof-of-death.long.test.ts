import { it, onTestFinished } from 'vitest'
import { PostgresServer } from '../postgres.ts'
import { playDeaths } from '../proof-of-death.ts'

it.runIf(process.platform === 'linux')(
  'a killed process is replaced on its machine without waiting for its lease',
  async () => {
    const server = await PostgresServer.start()
    onTestFinished(() => server.close())

    await playDeaths('postgres', { database: server.url, leaseMs: 600_000 })
  },
)
