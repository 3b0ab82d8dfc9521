import { createElection, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

const lead = async (leadership) => {
  console.log(`worker ${process.pid} leads`)
  await leadership.lost
}

// systemd signals all processes, and the primary passes its signal on. The second one must not end this worker.
process.on('SIGTERM', () => undefined)

const election = createElection({ name: 'cluster', backend })
await election.lead(lead, { signal: shutdownSignal() })
await election.close()
// The channel to the primary process, or to PM2, would keep this one alive.
process.exit()
