import { it, onTestFinished } from 'vitest'
import { KubernetesServer } from '../kubernetes.ts'
import { playDeaths } from '../proof-of-death.ts'

it.runIf(process.platform === 'linux')(
  'a killed process is replaced on its machine without waiting for its lease',
  async () => {
    const server = await KubernetesServer.start()
    onTestFinished(() => server.close())
    const kubeconfig = server.kubeconfig('admin')
    await playDeaths('kubernetes', { kubeconfig, leaseMs: 600_000 })
  },
)
