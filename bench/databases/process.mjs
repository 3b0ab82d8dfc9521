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

const working = (elected) => (leadership) => {
  elected(leadership)
  return leadership.lost
}
/** Each resolves with the leadership. */
const calls = {
  campaign: (election) => election.campaign(),
  lead: (election) => new Promise((resolve) => void election.lead(working(resolve))),
  start: (election) => new Promise((resolve) => void election.start({ onElected: working(resolve) })),
}

// This opens the connection and creates the tables.
await electionOf('first').campaign()

serveTasks({
  async win({ count, call }) {
    const since = now()
    elections = Array.from({ length: count }, (_, index) => electionOf(`tenant-${index}`))
    leaderships = await Promise.all(elections.map(calls[call]))
    const winMs = now() - since
    // `start()` begins to observe only after the win.
    if (call === 'start') await elections.at(-1).current()
    return winMs
  },
  async release() {
    const since = now()
    await Promise.all(leaderships.map((leadership) => leadership.resign()))
    // `resign()` stops waiting after 3 s. This read is answered only after the releases before it.
    while ((await elections.at(-1).current()).type !== 'vacant');
    return now() - since
  },
})
