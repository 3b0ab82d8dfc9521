// `mongoose.mjs URL`: plays the manual's sales with Mongoose. The first holder loses its lock between its read and its
// write, and goes on once its successor has read too.
import assert from 'node:assert/strict'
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

for (const [sale, model] of [
  [withGuard, Sale],
  [withField, seats],
]) {
  const [former, successor] = [url, mongoose.connection.db].map((database) =>
    mongodb({ database, leaseMs: 5000 }),
  )
  const sell = (backend, buyer, pause) => {
    const shop = createMandate({ name: 'shop', backend, logger: false })
    return sale({ mongoose, shop, Sale, seats, seat: '17', buyer, priceOf: () => pause().then(() => 40) })
  }
  const [firstHasRead, secondHasRead] = [Promise.withResolvers(), Promise.withResolvers()]
  const first = sell(former, 'first', async () => {
    await former.close()
    firstHasRead.resolve()
    await secondHasRead.promise
  })
  const refused = assert.rejects(first)
  await firstHasRead.promise
  await sell(successor, 'second', () => (secondHasRead.resolve(), refused))
  assert.deepEqual(await model.distinct('buyer'), ['second'])
  await successor.close()
}
process.exit()
