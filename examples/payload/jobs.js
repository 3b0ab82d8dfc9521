import { once } from 'node:events'
import { createElection } from 'mandate'
import { backend } from '../backend.js'

// Next.js loads this file several times in one process, and also while it builds.
if (globalThis.payloadElection === undefined && process.env.NEXT_PHASE !== 'phase-production-build') {
  globalThis.payloadElection = createElection({ name: 'payload', backend })
  globalThis.payloadElection.lead(({ signal }) => once(signal, 'abort')).catch(console.error)
}

/** In your configuration: `buildConfig({ jobs: { ...jobs, tasks: [ … ] } })`. */
export const jobs = {
  autoRun: [{ cron: '* * * * *', queue: 'default' }],
  // Payload asks each time before it runs what is in the queue.
  shouldAutoRun: () => globalThis.payloadElection?.isLeader === true,
}
