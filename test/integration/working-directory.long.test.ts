import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { createElection } from '../../src/index.ts'
import { Loopback, peerTable } from './loopback.ts'

test('a peer keeps its folder and its secret when the working directory changes', async () => {
  const stage = new Loopback()
  onTestFinished(() => stage.close())
  const before = process.cwd()
  stage.atEnd(() => process.chdir(before))
  process.chdir(stage.folder)
  writeFileSync('secret', 'the-secret-of-this-cluster-is-long-enough')
  const peers = await peerTable('a')
  const backend = stage.backend({ peers, self: 'a', dataDir: 'data', secretFile: 'secret' })
  mkdirSync('elsewhere')
  process.chdir('elsewhere')
  // The peer stops with its last election, and starts again with the next one.
  for (const name of ['billing', 'mail']) {
    const election = createElection({ name, backend, leaseMs: 5000 })
    await election.campaign()
    await election.close()
  }
  expect(readdirSync('.')).toEqual([])
})
