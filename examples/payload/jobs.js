import { setTimeout as sleep } from 'node:timers/promises'
import { createMandate } from 'mandate'
import { backend } from '../backend.js'

// The loop has no work of its own. It only marks the instance that runs the queue.
async function startLoop() {
  const shop = createMandate({ name: 'payload', backend })
  const loop = shop.loop('queue', ({ lost }) => lost)
  // `ready` would wait for as long as the store is unreachable.
  await Promise.race([shop.ready.catch(console.error), sleep(5000)])
  return loop
}

/** In your configuration: `buildConfig({ jobs: { ...jobs, tasks: [ … ] } })`. */
export const jobs = {
  autoRun: [{ cron: '* * * * *', queue: 'default' }],
  // Payload asks each time before it runs what is in the queue. Pages, scripts and the build also load this file, but
  // never ask. If one of them led, nobody would run the queue, so the loop starts with the first question.
  async shouldAutoRun() {
    // Next.js loads this file several times in one process.
    const loop = await (globalThis.payloadLoop ??= startLoop())
    return loop.isLeader
  },
}
