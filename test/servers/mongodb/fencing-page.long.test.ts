/** The sale without transactions on the page on MongoDB, as it is printed. */
import { MongoClient } from 'mongodb'
import { expect, it, onTestFinished } from 'vitest'
import { documentedCode } from '../../conformance/documented-example.ts'
import { printedProgram, sellWithPause } from '../../support/fencing/paused-sale.ts'
import { MongoServers } from '../mongodb.ts'

it('a holder that is paused after its read does not sell a new seat a second time', async () => {
  const server = await MongoServers.standalone()
  onTestFinished(() => server.close())
  await using client = new MongoClient(server.url)
  const seats = client.db().collection('seats')
  const printed = documentedCode('backends/mongodb', '### Without transactions')
  const buyers = ['first', 'second']
  const refusal = await sellWithPause(({ shop, pause }) =>
    printedProgram(printed, { shop, seats, seat: '17', buyer: buyers.shift(), priceOf: pause }),
  )
  expect(refusal).toMatchObject({ message: 'a newer holder has the seat' })
  expect(await seats.find().toArray()).toMatchObject([{ buyer: 'second', price: 40 }])
})
