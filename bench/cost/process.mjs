// A voter of a Raft cluster that also campaigns.
import { createElection } from 'mandate'
import { raft } from 'mandate/raft'
import { now } from '../harness/figures.mjs'
import { serveTasks, until } from '../harness/processes.mjs'
import { grantsPerSecond } from './grants.mjs'

const CALLS = 500_000
const BATCH = 256

const { voter } = JSON.parse(process.argv[2])
const backend = raft({ ...voter, onBackgroundFailure: () => undefined })
const held = []
let electionCount = 0
const newElection = () => createElection({ name: `job-${electionCount++}`, backend, logger: false })

await backend.start()
serveTasks({
  raftLeader: () => until(async () => (await backend.status()).answers[0]?.leader, 'a Raft leader'),
  async isValidNs() {
    const election = newElection()
    const leadership = await election.campaign()
    const since = now()
    for (let call = 0; call < CALLS; call++) leadership.isValid()
    const ns = (1e6 * (now() - since)) / CALLS
    await election.close()
    return ns
  },
  async grants({ concurrency, ms }) {
    const elections = Array.from({ length: concurrency }, newElection)
    const perSecond = await grantsPerSecond(elections, ms, async (election) =>
      (await election.campaign()).resign(),
    )
    await Promise.all(elections.map((election) => election.close()))
    return perSecond
  },
  async hold({ count }) {
    while (held.length < count) {
      const elections = Array.from({ length: Math.min(BATCH, count - held.length) }, newElection)
      held.push(...(await Promise.all(elections.map((election) => election.campaign()))))
    }
  },
  lost: async () => held.filter((leadership) => !leadership.isValid()).length,
})
