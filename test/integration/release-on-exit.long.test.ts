import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { it, onTestFinished } from 'vitest'
import { bully } from '../../src/backends/bully.ts'
import { paxos } from '../../src/backends/paxos.ts'
import { raft } from '../../src/backends/raft.ts'
import { createElection } from '../../src/index.ts'
import { expectReleaseOnExit } from './exiting-leader.ts'
import { Loopback, peerTable } from './loopback.ts'

const engines = { raft, paxos, bully }

it.each([
  { kind: 'raft', role: 'peer', how: 'throw', hasTls: false },
  { kind: 'raft', role: 'peer', how: 'exit', hasTls: true },
  { kind: 'raft', role: 'client', how: 'reject', hasTls: true },
  { kind: 'paxos', role: 'peer', how: 'exit', hasTls: false },
  { kind: 'bully', role: 'peer', how: 'throw', hasTls: false },
] as const)('a $kind $role releases on $how (TLS: $hasTls)', async ({ kind, role, how, hasTls }) => {
  const loopback = new Loopback()
  onTestFinished(() => loopback.close())
  const secretFile = join(loopback.folder, 'secret')
  writeFileSync(secretFile, randomBytes(32).toString('hex'), { mode: 0o600 })
  // A change of Raft leader would lose the release, so a busy machine must not cause one.
  const timing = { electionTimeoutMs: [3000, 4000] } as const
  const common = { peers: await peerTable('a', 'b', 'c'), timing, ...(hasTls && { secretFile }) }
  const optionsOf = (self: string) => ({ ...common, self, dataDir: loopback.dataDir(self) })
  const start = async (self: string) => {
    const backend = engines[kind]({ ...optionsOf(self), onBackgroundFailure: () => undefined })
    loopback.atEnd(() => backend.close())
    await backend.start()
    return backend
  }
  const [a, , c] = await Promise.all([start('a'), start('b'), start('c')])
  // A peer without data would wait for the long lease before it bootstraps.
  await createElection({ name: 'bootstrap', backend: c }).lead(() => 'done')
  await createElection({ name: 'second-lease', backend: c, leaseMs: 2000 }).lead(() => 'done')
  await c.close()
  await expectReleaseOnExit(
    { kind, options: role === 'peer' ? optionsOf('c') : common, leaseMs: 120_000 },
    how,
    a,
  )
})
