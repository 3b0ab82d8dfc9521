// The holder of a lock, which runs transactions that insert one document each into MongoDB.
import { createMandate } from 'mandate'
import { mongodb } from 'mandate/mongodb'
import { MongoClient } from 'mongodb'
import { serveContenders } from './contenders.mjs'

const { url, direct } = JSON.parse(process.argv[2])
const client = new MongoClient(url, { writeConcern: { w: 'majority' } })
const writes = await client.db().createCollection(`writes_${process.pid}`)

const shop = createMandate({ name: 'shop', backend: mongodb({ database: direct }), logger: false })
const lock = await shop.acquireLock(`writer-${process.pid}`)

const transactionAfter = (check) => () =>
  client.withSession((session) =>
    session.withTransaction(async () => {
      await check?.(session)
      await writes.insertOne({ value: 1 }, { session })
    }),
  )

serveContenders({
  'not fenced': transactionAfter(),
  '`check()`': transactionAfter((session) => shop.guard.check(session, lock)),
})
