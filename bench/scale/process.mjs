// One process of `bench scale`: a voter of a Raft cluster, or clients of it. It is told by messages what to do, and
// answers each with what it has measured.
import { now, sleep } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'

const { createElection } = await import('../../dist/src/index.js')
const { raft } = await import('../../dist/src/backends/raft.js')

const quiet = { onBackgroundFailure: () => undefined }
let backend
let won
const held = []

const tasks = {
  async vote(options) {
    backend = raft({ ...options, ...quiet })
    await backend.start()
  },
  /** Campaigns in `count` elections, and answers when it leads all of them. */
  async hold({ peers, from, count, leaseMs }) {
    backend ??= raft({ peers, ...quiet })
    let next = from
    const work = async () => {
      while (next < from + count) {
        held.push(
          await createElection({ name: `held-${next++}`, backend, leaseMs, logger: false }).campaign(),
        )
      }
    }
    await Promise.all(Array.from({ length: 256 }, work))
    return { at: now() }
  },
  /** Counts the leaderships of `hold` that have ended. */
  lost: async () => ({ count: held.filter((leadership) => !leadership.isValid()).length }),
  /**
   * Campaigns in `count` elections that are held, and answers when it stands in all of them.
   * @throws if it wins one, because its holder has lost the lease
   */
  async standBy({ peers, from, count }) {
    backend ??= raft({ peers, ...quiet })
    const elections = Array.from({ length: count }, (_, index) =>
      createElection({ name: `held-${from + index}`, backend, logger: false }),
    )
    const campaigns = elections.map((election) => election.campaign())
    let isWon = false
    for (const campaign of campaigns) void campaign.then(() => (isWon = true))
    won = Promise.all(campaigns).then(() => now())
    // Campaigns enter in their order, so the last one tells of all.
    while ((await waitingFor(`held-${from + count - 1}`)) === 0) {
      if (isWon)
        throw new Error('a holder lost its lease before it was killed: the machine is too busy to measure')
      await sleep(50)
    }
  },
  /** Answers when all elections of `standBy` are won. */
  takenOver: async () => ({ at: await won }),
  /** Each candidate has a session and connections of its own, as if it were a process. */
  async stand({ peers, from, count }) {
    for (let index = 0; index < count; index++) {
      const own = raft({ peers, ...quiet })
      const candidate = { id: `candidate-${from + index}` }
      void createElection({ name: 'held-0', backend: own, candidate, logger: false }).campaign()
      // Thousands of connections at once would only measure the queue of the listener.
      if (index % 20 === 19) await sleep(50)
    }
  },
  /** Counts the candidates of `stand` that wait. */
  standing: async () => ({ count: await waitingFor('held-0') }),
}

async function waitingFor(election) {
  const { answers } = await backend.status({ election, timeoutMs: 1000 })
  return Math.max(0, ...answers.map(({ elections }) => elections[0]?.waiting.length ?? 0))
}

serveTasks(tasks)
