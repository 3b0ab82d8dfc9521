import { createElection } from 'mandate'
import { backend } from '../backend.js'

async function startElection() {
  const election = createElection({ name: 'payload', backend })
  await election.start().catch(console.error)
  return election
}

/** In your configuration: `buildConfig({ jobs: { ...jobs, tasks: [ … ] } })`. */
export const jobs = {
  autoRun: [{ cron: '* * * * *', queue: 'default' }],
  // Payload asks each time before it runs what is in the queue. Pages, scripts and the build also load this file, but
  // never ask. If one of them led, nobody would run the queue, so the campaign begins with the first question.
  async shouldAutoRun() {
    // Next.js loads this file several times in one process.
    const election = await (globalThis.payloadElection ??= startElection())
    return election.isLeader
  },
}
