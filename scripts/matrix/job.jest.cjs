// The job of job.ts as a test of Jest, whose modules cannot start processes of their own kind: here a leader stops.
const { mkdtempSync, rmSync } = require('node:fs')
const { tmpdir } = require('node:os')
const { join } = require('node:path')
const { createElection } = require('mandate')
const { raft } = require('mandate/raft')

const peers = JSON.parse(process.env.PEERS)
const folder = mkdtempSync(join(tmpdir(), 'mandate-jest-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('one of three is elected, stops, and the next one leads', async () => {
  const elections = Object.keys(peers).map((self) => {
    const backend = raft({ self, peers, dataDir: join(folder, self), timing: 'fast' })
    return createElection({ name: 'job', backend, candidate: { id: self } })
  })
  const wins = elections.map(async (election) => ({ election, token: (await election.campaign()).token }))
  for (const win of wins) win.catch(() => undefined)
  const first = await Promise.race(wins)
  await first.election.close()
  const others = wins.filter((_, index) => elections[index] !== first.election)
  const next = await Promise.race(others)
  expect(next.token > first.token).toBe(true)
  await Promise.all(elections.map((election) => election.close()))
}, 120_000)
