import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createElection } from '../../src/index.ts'
import { eventually, Loopback, peerTable, type Peers } from './loopback.ts'

let stage: Loopback
let peers: Peers
beforeEach(async () => {
  stage = new Loopback()
  peers = await peerTable('a', 'b', 'c')
})
afterEach(() => stage.close())

/** A busy machine must not expire a session. */
const leaseMs = 5000
const backendOf = (self: string) => stage.backend({ peers, self, dataDir: stage.dataDir(self) })
const running = async (): Promise<string> =>
  (await stage.backend({ peers }).status()).answers.map(({ peer }) => peer).join('')

/** Each peer leads an election of its own. */
const leadAt = (...ids: readonly string[]) =>
  Promise.all(
    ids.map(async (name) => {
      const backend = backendOf(name)
      const election = createElection({ name, backend, leaseMs })
      return { backend, election, leadership: await election.campaign() }
    }),
  )

it('peers whose elections are closed vote for the last candidate, and stop after it', async () => {
  const [a, b, c] = await leadAt('a', 'b', 'c')
  await Promise.all([a!.election.close(), b!.election.close()])
  expect(await c!.leadership.proclaim({ step: 'last' })).toBe('done')
  await c!.election.close()
  await eventually('all peers to stop', async () => (await running()) === '' || undefined, { everyMs: 100 })
})

it('they also vote for a peer that starts after their elections have closed', async () => {
  for (const { election } of await leadAt('a', 'b')) await election.close()
  expect(await running()).toBe('ab')
  expect((await leadAt('c'))[0]!.leadership.isValid()).toBe(true)
})

it('such a peer makes way for another one in its process, and stops with its backend', async () => {
  const [first] = await leadAt('a', 'b', 'c')
  await first!.election.close()
  const [second] = await leadAt('a')
  await second!.election.close()
  await second!.backend.close()
  expect(await running()).toBe('bc')
})

it('such a peer does not keep its process alive', async () => {
  await leadAt('b', 'c')
  const program = `
    import { createElection } from 'mandate'
    import { raft } from 'mandate/raft'
    const election = createElection({ name: 'a', backend: raft(JSON.parse(process.argv[1])) })
    await election.campaign()
    await election.close()
    console.log('closed')`
  const options = JSON.stringify({ peers, self: 'a', dataDir: stage.dataDir('a'), timing: 'fast' })
  const args = ['--input-type=module', '--eval', program, options]
  expect((await promisify(execFile)(process.execPath, args, { timeout: 60_000 })).stdout).toBe('closed\n')
})
