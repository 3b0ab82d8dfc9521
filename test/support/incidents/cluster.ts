/**
 * Three peers for the table of incidents, with a candidate's key for the replicas and an observer's for the readers.
 * It does not suit bully, whose candidates must be peers themselves.
 */
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cluster, peerIds } from '../../cli/cluster.ts'
import { Stage } from '../../cli/processes.ts'
import type { IncidentStore } from './scene.ts'

export async function startCluster(engine: string): Promise<IncidentStore> {
  const stage = new Stage()
  const secret = join(stage.folder, 'secret')
  writeFileSync(secret, randomBytes(32).toString('hex'), { mode: 0o600 })
  const cluster = await Cluster.plan(stage, `?timing=calm&secret-file=${secret}`, engine)
  const as = async (role: string) => {
    const file = join(stage.folder, role)
    writeFileSync(file, (await stage.finish(['key', role, '--secret-file', secret])).stdout, { mode: 0o600 })
    return { MANDATE_BACKEND: cluster.url.replace(secret, file) }
  }
  const startPeers = () => peerIds.map((id) => cluster.peer(id))
  let peers = startPeers()
  await cluster.ask('status', '--wait', '2m')
  return {
    app: await as('candidate'),
    reader: await as('observer'),
    canList: true,
    hasPeers: true,
    outage: {
      begin: () => Promise.all(peers.map((peer) => (peer.kill('SIGKILL'), peer.ended))),
      end: () => void (peers = startPeers()),
    },
    close: () => stage.close(),
  }
}
