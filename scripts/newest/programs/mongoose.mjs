// `mongoose.mjs URL`: plays the manual's sales with Mongoose. The first holder loses its lock between its read and its
// write, and goes on once its successor has read too.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { createMandate } from 'mandate'
import { mongodb } from 'mandate/mongodb'
import mongoose from 'mongoose'
import { withField, withGuard } from './sales.mjs'

const [url] = process.argv.slice(2)
await mongoose.connect(url)
const Sale = mongoose.model('Sale', new mongoose.Schema({ seat: String, buyer: String, price: Number }))
const seats = mongoose.model(
  'Seat',
  new mongoose.Schema({ _id: String, buyer: String, price: Number, saleFence: Number }),
)
await Promise.all([Sale.init(), seats.init()])

/** Another way to the server, which can be cut. */
async function link() {
  const { hostname, port } = new URL(url)
  const sockets = []
  const listener = createServer((client) => {
    const server = connect(Number(port), hostname)
    for (const socket of [client, server]) sockets.push(socket.on('error', () => undefined))
    client.pipe(server).pipe(client)
  })
  await once(listener.listen(0, hostname), 'listening')
  function cut() {
    listener.close()
    for (const socket of sockets) socket.destroy()
  }
  return { url: url.replace(`:${port}`, `:${listener.address().port}`), cut }
}

for (const [sale, model] of [
  [withGuard, Sale],
  [withField, seats],
]) {
  const way = await link()
  const [former, successor] = [way.url, mongoose.connection.db].map((database) =>
    mongodb({ database, leaseMs: 5000 }),
  )
  const sell = (backend, buyer, pause) => {
    const shop = createMandate({ name: 'shop', backend, logger: false })
    return sale({ mongoose, shop, Sale, seats, seat: '17', buyer, priceOf: () => pause().then(() => 40) })
  }
  const [firstHasRead, secondHasRead] = [Promise.withResolvers(), Promise.withResolvers()]
  const first = sell(former, 'first', async () => {
    way.cut()
    firstHasRead.resolve()
    await secondHasRead.promise
  })
  const refused = assert.rejects(first)
  await firstHasRead.promise
  await sell(successor, 'second', () => (secondHasRead.resolve(), refused))
  assert.deepEqual(await model.distinct('buyer'), ['second'])
}
process.exit()
