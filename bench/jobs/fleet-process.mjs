// Many replicas in one process, each with a backend and connections of its own.
import { createJobs } from 'mandate/jobs'
import { sleep } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'
import { stores } from '../servers/stores.mjs'

const WORK_MS = 500

const { store, url, leaseMs } = JSON.parse(process.argv[2])
const { [store]: open } = await import(`mandate/${store}`)
const fleet = []

serveTasks({
  async grow({ replicas }) {
    while (fleet.length < replicas) {
      const backend = open({ ...stores[store].options(url), leaseMs, logger: false })
      const candidate = { id: `replica-${fleet.length}` }
      fleet.push(createJobs({ name: 'jobs', backend, candidate, logger: false }))
    }
  },
  async tick() {
    const tick = Date.now()
    let runs = 0
    const work = () => {
      runs++
      return sleep(WORK_MS)
    }
    await Promise.all(fleet.map((jobs) => jobs.run('report', tick, work)))
    if (runs !== 1) throw new Error(`a tick ran ${runs} times`)
  },
})
