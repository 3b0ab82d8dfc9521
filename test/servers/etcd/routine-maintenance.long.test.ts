import { onTestFinished } from 'vitest'
import { crash, restarts, testMaintenance } from '../../support/maintenance/play.ts'
import { EtcdEnsemble } from '../etcd.ts'

async function put(address: string): Promise<void> {
  const body = JSON.stringify({ key: btoa('probe') })
  const signal = AbortSignal.timeout(2000)
  const answer = await fetch(`http://${address}/v3/kv/put`, { method: 'POST', body, signal })
  const text = await answer.text()
  if (!answer.ok) throw new Error(text)
}

testMaintenance('etcd', async () => {
  const servers = await EtcdEnsemble.start({ members: 3, heartbeatMs: 100, electionMs: 1000 })
  onTestFinished(() => servers.close())
  const backend = `etcd://${servers.addresses.join(',')}/team`
  return {
    backend,
    run: { backend },
    // Two thirds of the lease of 5 s. `run` also needs 1.2 s to stop its command.
    toleratedMs: { backend: 3300, run: 2100 },
    steps: [...restarts(servers.members), crash(() => servers.leader())],
    write: () => Promise.any(servers.addresses.map(put)),
  }
})
