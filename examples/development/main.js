import { createElection, shutdownSignal } from 'mandate'
import { memory } from 'mandate/memory'
import { postgres } from 'mandate/postgres'

// In development there is one process and no server, so it leads at once.
const { NODE_ENV = 'development', DATABASE_URL } = process.env
const isAlone = NODE_ENV === 'development' && DATABASE_URL === undefined
const backend = isAlone ? memory() : postgres({ database: DATABASE_URL, prefix: 'ops.mandate' })

const election = createElection({ name: 'development', backend })
const lead = async (leadership) => {
  console.log(`${process.pid} leads`)
  await leadership.lost
}
await election.lead(lead, { signal: shutdownSignal() })
await election.close()
