import { it, onTestFinished } from 'vitest'
import { EtcdEnsemble } from '../etcd.ts'
import { playDeaths } from '../proof-of-death.ts'

it.runIf(process.platform === 'linux')(
  'a killed process is replaced on its machine without waiting for its lease',
  async () => {
    const server = await EtcdEnsemble.start({ folder: 'memory' })
    onTestFinished(() => server.close())

    await playDeaths('etcd', { endpoints: server.addresses, ttlMs: 600_000 })
  },
)
