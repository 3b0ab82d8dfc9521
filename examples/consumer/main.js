import { once } from 'node:events'
import Fastify from 'fastify'
import { createMandate, shutdownSignal } from 'mandate'
import WebSocket from 'ws'
import { backend } from '../backend.js'

// The other replicas must be able to reach HOST.
const { FEED_URL = 'ws://127.0.0.1:8090', HOST = '127.0.0.1', PORT = 0 } = process.env
const signal = shutdownSignal()
process.on('SIGTERM', () => undefined) // npm may forward a second one, which must not cut off a request.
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

const app = Fastify({ return503OnClosing: false })
app.get('/price', async (request, reply) => {
  if (feed.isLeader && price !== undefined) return price
  // The known leader may be out of date, so forward only once.
  const leader = feed.leader?.metadata.address
  if (leader && !feed.isLeader && !request.headers['x-forwarded-by']) {
    const options = { headers: { 'x-forwarded-by': 'standby' }, signal: AbortSignal.timeout(2000) }
    const answer = await fetch(`${leader}/price`, options).catch(() => undefined)
    if (answer?.ok) return answer.text()
  }
  return reply.code(503).send('no price yet')
})

const address = await app.listen({ host: HOST, port: Number(PORT) })
const shop = createMandate({ name: 'prices', backend, signal, candidate: { metadata: { address } } })
const feed = shop.loop('feed', consume)
await shop.ready
console.log(`${address}/price`)

// The signal stops the loop, so the successor need not wait for open requests.
if (!signal.aborted) await once(signal, 'abort')
app.server.keepAliveTimeout = 1 // A client that kept its connection would hold up the shutdown.
await app.close()
await shop.close()
