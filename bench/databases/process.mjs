// Wins and releases many elections in a fresh process.
import { createElection } from 'mandate'
import { now } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'

const { store, url } = JSON.parse(process.argv[2])
const { [store]: open } = await import(`mandate/${store}`)
const backend = open({ database: url, prefix: `bench${process.pid}`, onBackgroundFailure: () => undefined })
const electionOf = (name) => createElection({ name, backend, logger: false })
let elections
let leaderships

// This opens the connection and creates the tables.
await electionOf('first').campaign()

serveTasks({
  async win({ count }) {
    const since = now()
    elections = Array.from({ length: count }, (_, index) => electionOf(`tenant-${index}`))
    leaderships = await Promise.all(elections.map((election) => election.campaign()))
    return now() - since
  },
  async release() {
    const since = now()
    await Promise.all(leaderships.map((leadership) => leadership.resign()))
    // `resign()` stops waiting after 3 s. This read is answered only after the releases before it.
    while ((await elections.at(-1).current()).type !== 'vacant');
    return now() - since
  },
})
