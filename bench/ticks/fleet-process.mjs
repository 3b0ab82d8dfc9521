// All replicas of one fleet, each with connections of its own.
import { serveTasks } from '../harness/processes.mjs'
import { contenders } from '../jobs/contenders.mjs'

const { name, url, job, behindMs } = JSON.parse(process.argv[2])
const latenessMs = []
const started = () => void latenessMs.push(Date.now() % 60_000)

// Every fleet's tick is at the full minute of its own clock, so that the fleets do not compete for the CPU.
const TrueDate = Date
globalThis.Date = class extends TrueDate {
  static now = () => TrueDate.now() - behindMs
  constructor(...values) {
    super(...(values.length === 0 ? [Date.now()] : values))
  }
}

const optionsOf = {
  'Mandate on PostgreSQL': (id) => ({ candidate: { id } }),
  'Graphile Worker': () => ({ maxPoolSize: 2, noHandleSignals: true }),
}

serveTasks({
  async start({ id }) {
    const options = optionsOf[name](id)
    await contenders[name].work({ url, jobs: [job], expression: '* * * * *', started, options })
  },
  /** Resolves with the lateness of each run since the previous call. */
  runs: async () => latenessMs.splice(0),
})
