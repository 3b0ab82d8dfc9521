import { once } from 'node:events'
import express from 'express'
import { createElection, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

const election = createElection({ name: 'health', backend })

const app = express()
// For the load balancer: a replica that does not lead is healthy, too.
app.get('/health', (_request, response) => response.json({ healthy: true, leads: election.isLeader }))
// For what only the leader may answer. Others tell who leads.
app.get('/leader-only', async (_request, response) => {
  if (election.isLeader) return response.json({ answer: 42 })
  const { leader } = await election.current().catch(() => ({ leader: null }))
  return response.status(503).json({ leader: leader?.id ?? null })
})

const server = app.listen(process.env.PORT ?? 0, '127.0.0.1')
await once(server, 'listening')
console.log(`http://127.0.0.1:${server.address().port}`)

await election.lead((leadership) => leadership.lost, { signal: shutdownSignal() })
await election.close()
server.close()
