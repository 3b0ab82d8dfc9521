// A replica of one contender, or the process that triggers its jobs.
import { now } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'
import { contenders } from './contenders.mjs'

const { name, url } = JSON.parse(process.argv[2])
const runs = []
const started = (job) => void runs.push({ job, at: now(), wallMs: Date.now() })
let trigger

serveTasks({
  work: ({ jobs, expression }) => contenders[name].work({ url, jobs, expression, started }),
  /** Resolves with the runs since the previous call. */
  runs: async () => runs.splice(0),
  rss: async () => process.memoryUsage.rss(),
  async trigger({ job }) {
    trigger ??= await contenders[name].connect(url)
    const calledAt = now()
    await trigger(job)
    return calledAt
  },
})
