// oxlint-disable typescript/no-deprecated -- `createSchedule` is still supported
/** What a schedule remembers in the folders of real peers. The cases run side by side, because they mostly wait. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { it } from 'vitest'
import { bully } from '../../src/backends/bully.ts'
import { paxos } from '../../src/backends/paxos.ts'
import { raft } from '../../src/backends/raft.ts'
import { createSchedule } from '../../src/schedule/schedule.ts'
import { eventually, Loopback, peerTable, raftLeader } from './loopback.ts'

it.concurrent.for([
  { name: 'raft', start: raft },
  { name: 'paxos', start: paxos },
  { name: 'bully', start: bully },
])(
  '$name: the tick that ran last is not repeated when every peer was restarted',
  async ({ start }, { expect, onTestFinished }) => {
    const stage = new Loopback()
    onTestFinished(() => stage.close())
    const peers = await peerTable('a', 'b', 'c')
    const runs: number[] = []
    let tick = 1
    for (const isRestart of [false, true]) {
      const replicas = Object.keys(peers).map((self) => {
        const backend = start({ self, peers, dataDir: stage.dataDir(self) })
        stage.atEnd(() => backend.close())
        return createSchedule({ name: 'jobs', backend, logger: false })
      })
      const fire = () => Promise.all(replicas.map(({ run }) => run('report', tick, () => runs.push(tick))))
      if (isRestart) {
        await fire()
        expect(runs).toHaveLength(1)
        tick++
      }
      // A busy machine may cost the leader its leadership, and then the tick is lost.
      while (runs.length === Number(isRestart)) {
        await fire()
        if (runs.length === Number(isRestart)) tick++
      }
      await Promise.all(replicas.map((replica) => replica.close()))
    }
    expect(runs).toEqual([...new Set(runs)])
  },
)

it.concurrent('raft: peers that are added get the record of ticks', async ({ expect, onTestFinished }) => {
  const stage = new Loopback()
  onTestFinished(() => stage.close())
  const all = await peerTable('a', 'b', 'c')
  const { b = '', c = '', ...first } = all
  const a = await stage.peer(first, 'a', { cluster: 'billing' })
  const { clusterId: cluster } = a
  await raftLeader(a)
  const { signal } = new AbortController()
  await a.memo?.write('jobs', { from: null, to: 'ticks', token: 1n }, { signal })
  await a.changeMembers({ add: { b, c } })
  await Promise.all(['b', 'c'].map((id) => stage.peer(all, id, { cluster })))
  for (const id of ['b', 'c']) {
    const file = join(stage.dataDir(id), 'memos')
    expect(await eventually(file, () => readFile(file, 'utf8').catch(() => undefined))).toContain('ticks')
  }
})
