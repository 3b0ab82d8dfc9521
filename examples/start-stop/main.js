import { createMandate, shutdownSignal } from 'mandate'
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

// This long after the abort, Mandate stops waiting for the services. The next leader can then start them, even in this
// same process, so the process exits a second earlier unless they have stopped.
const drainMs = 10_000

async function runServices(leadership) {
  let deadline
  const setDeadline = () => {
    deadline ??= setTimeout(exit, drainMs - 1000, new Error('the services did not stop in time'))
  }
  // The time also runs while a start() is still pending.
  void leadership.lost.then(setDeadline)

  const started = []
  try {
    for (const service of services) {
      if (!leadership.isValid()) return
      await service.start()
      started.unshift(service)
    }
    await leadership.lost
  } finally {
    setDeadline()
    await stopAll(started).catch(exit)
    clearTimeout(deadline)
  }
}

async function stopAll(started) {
  for (const service of started) await service.stop()
}

/** A service that cannot stop would go on beside the next leader, so the process ends. */
function exit(error) {
  console.error(error)
  process.exit(1)
}

const shop = createMandate({ name: 'start-stop', backend, signal: shutdownSignal() })
shop.loop('services', runServices, { drainMs })
