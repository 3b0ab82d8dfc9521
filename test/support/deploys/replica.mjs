// A replica with an election and a job on the backend of MANDATE_BACKEND, which sets no option but the lease. Its
// leader needs `slowMs` to stop, and so does a run of its job. It prints when each piece of work begins and ends.
import { setTimeout as sleep } from 'node:timers/promises'
import { createElection, shutdownSignal } from 'mandate'
import { createJobs } from 'mandate/jobs'
import { backendFromUrl } from 'mandate/url'

const { leaseMs, slowMs, everyMs } = JSON.parse(process.argv[2])
const signal = shutdownSignal()
const backend = await backendFromUrl(process.env.MANDATE_BACKEND)

// All processes of a machine share this clock.
const tell = (event, fields) =>
  console.log(JSON.stringify({ event, at: Number(process.hrtime.bigint()), ...fields }))

const election = createElection({ name: 'billing', backend, leaseMs })
const leading = election.lead(
  async ({ lost }) => {
    tell('leads')
    await lost
    await sleep(slowMs)
    tell('has led')
  },
  { signal },
)

const jobs = createJobs({ name: 'shop', backend, leaseMs, signal })
jobs.every('report', everyMs, async (run) => {
  tell('runs')
  await sleep(slowMs, undefined, { signal: run.signal })
  tell('has run', { tick: Number(run.tick) })
})

for await (const state of election.observe({ signal })) if (state.type === 'led') break
tell('ready')
await leading
await backend.close()
