/** The backend for MongoDB in docs/any-store.md. */
import { MongoClient } from 'mongodb'
import { recordStoreCapabilities } from '../../../src/runtime/record-store/define-record-store.ts'
import { mongo, skip } from '../../conformance/any-store.ts'
import { playOnDatabase } from '../database-conformance.ts'
import { MongoServers, urlOf } from '../mongodb.ts'

const ownRecord = 'each election is a record of its own, renewed by requests of its own'

playOnDatabase({
  name: 'MongoDB, as in docs/any-store.md,',
  capabilities: recordStoreCapabilities,
  // After a lost connection, the driver waits for half a second before it repeats a request.
  leaseMs: 4000,
  start: () => MongoServers.start(),
  backend: (address, { prefix, leaseMs, clock, onBackgroundFailure }) => {
    const client = new MongoClient(urlOf(address))
    const backend = mongo(client.db(prefix), { leaseMs, clock, onBackgroundFailure })
    const close = backend.close.bind(backend)
    return Object.assign(backend, { close: () => close().finally(() => void client.close()) })
  },
  ownsSockets: false,
  isRequest: (piece) => /findAndModify|insert/.test(piece.toString('latin1')),
  skip: [
    ...skip,
    { case: 'one session leads 200 elections, each with a token', reason: ownRecord },
    {
      case: 'a session that falls silent loses all 200 elections, and another takes them over',
      reason: ownRecord,
    },
    {
      case: 'one election that is resigned leaves the others of its session as they were',
      reason: ownRecord,
    },
    { case: 'closing a session frees its 200 elections without waiting for any lease', reason: ownRecord },
    {
      case: 'a renewal that was long on its way never takes a deadline back',
      reason: 'an answer later than a third of the lease counts as lost',
    },
  ],
})
