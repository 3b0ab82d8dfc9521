import { once } from 'node:events'
import { createServer } from 'node:http'
import { createElection, shutdownSignal } from 'mandate'
import { backendFromUrl } from 'mandate/url'
import { runController } from './controller.js'

// The Deployment sets this URL, which names the namespace and turns on the leader's label and the Events.
const backend = await backendFromUrl(process.env.MANDATE_BACKEND)
const election = createElection({ name: 'checksums', backend })

// Every replica answers with 200, because a rolling update would never finish if only the leader were ready.
const server = createServer((_request, response) => {
  response.setHeader('content-type', 'application/json')
  response.end(JSON.stringify({ leads: election.isLeader }))
})
await once(server.listen(process.env.PORT ?? 8080, process.env.HOST), 'listening')
console.log(`listening on port ${server.address().port}`)

// This runs the controller once for each leadership, and releases the Lease only after it has stopped.
await election.lead(runController, { signal: shutdownSignal() })
await election.close()
// The informer cannot cancel a watch that is still connecting, which would keep the process alive.
process.exit(0)
