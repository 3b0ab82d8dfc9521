import { afterEach, expect, it } from 'vitest'
import { bully } from '../../src/backends/bully.ts'
import { createElection } from '../../src/index.ts'
import { Loopback, peerTable } from './loopback.ts'

let stage: Loopback
afterEach(() => stage.close())

it('bully forgets the exclusivity of an election when all its candidates have left', async () => {
  stage = new Loopback()
  const peers = await peerTable('a', 'b', 'c')
  for (const exclusivity of ['time', 'token', 'time'] as const) {
    const backends = Object.keys(peers).map((self) =>
      bully({ peers, self, dataDir: stage.dataDir(self), onBackgroundFailure: () => undefined }),
    )
    stage.atEnd(() => Promise.all(backends.map((backend) => backend.close())))
    await Promise.all(backends.map((backend) => backend.start()))
    const election = createElection({ name: 'job', backend: backends[0]!, exclusivity })
    expect((await election.campaign()).exclusivity).toBe(exclusivity)
    await election.close()
    await Promise.all(backends.map((backend) => backend.close()))
  }
})
