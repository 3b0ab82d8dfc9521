import { once } from 'node:events'
import { createElection, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

/** Any part of an application that must run in one replica: a poller, a consumer, a scheduler. */
class Poller {
  #timer

  async start() {
    console.log(`${process.pid} starts to poll`)
    this.#timer = setInterval(() => console.log(`${process.pid} polls`), 1000)
  }

  async stop() {
    clearInterval(this.#timer)
    console.log(`${process.pid} stops to poll`)
  }
}

const services = [new Poller()]

const lead = async ({ signal }) => {
  const over = once(signal, 'abort')
  const started = []
  try {
    for (const service of services) {
      await service.start()
      started.unshift(service)
    }
    await over
  } finally {
    for (const service of started) await stop(service)
  }
}

/** A service that cannot stop would go on beside the next leader, so the process ends. */
async function stop(service) {
  try {
    await service.stop()
  } catch (error) {
    console.error(error)
    process.exit(1)
  }
}

const election = createElection({ name: 'services', backend })
await election.lead(lead, { signal: shutdownSignal() })
await election.close()
