import { once } from 'node:events'
import Fastify from 'fastify'
import { createElection, shutdownSignal } from 'mandate'
import WebSocket from 'ws'
import { backend } from '../backend.js'

// The other replicas must be able to reach HOST.
const { FEED_URL = 'ws://127.0.0.1:8090', HOST = '127.0.0.1', PORT = 0 } = process.env
const stopping = once(shutdownSignal(), 'abort') // Before any await, or it could miss the signal.
let price

async function consume({ fail, isValid, lost }) {
  const socket = new WebSocket(FEED_URL, { handshakeTimeout: 5000 })
  const silence = setTimeout(fail, 60_000, new Error('the feed is silent')) // A dead connection may never close.
  socket.on('error', fail)
  socket.on('close', () => fail(new Error('the feed hung up')))
  socket.on('message', (data) => {
    silence.refresh()
    if (isValid()) price = String(data)
  })

  await lost
  clearTimeout(silence)
  socket.terminate()
  price = undefined
}

const app = Fastify()
app.get('/price', async (request, reply) => {
  if (election.isLeader && price !== undefined) return price
  // The known leader may be out of date, so forward only once.
  const leader = election.leader?.metadata.address
  if (leader && !election.isLeader && !request.headers['x-forwarded-by']) {
    const options = { headers: { 'x-forwarded-by': 'standby' }, signal: AbortSignal.timeout(2000) }
    const answer = await fetch(`${leader}/price`, options).catch(() => undefined)
    if (answer?.ok) return answer.text()
  }
  return reply.code(503).send('no price yet')
})

const address = await app.listen({ host: HOST, port: Number(PORT) })
const election = createElection({ name: 'feed', backend, candidate: { metadata: { address } } })
await election.start({ onElected: consume })
console.log(`${address}/price`)

await stopping
await election.close() // First, so that the successor need not wait for open requests.
await app.close()
