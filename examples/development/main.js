import { once } from 'node:events'
import { createElection, shutdownSignal } from 'mandate'
import { memory } from 'mandate/memory'
import { postgres } from 'mandate/postgres'

// In development there is one process and no server, so it leads at once.
const { NODE_ENV = 'development', DATABASE_URL } = process.env
const isAlone = NODE_ENV === 'development' && DATABASE_URL === undefined
const backend = isAlone ? memory() : postgres({ database: DATABASE_URL })

const election = createElection({ name: 'development', backend })
const lead = async ({ signal }) => {
  console.log(`${process.pid} leads`)
  await once(signal, 'abort')
}
await election.lead(lead, { signal: shutdownSignal() })
await election.close()
