import { MongoClient, type Db } from 'mongodb'
import { databaseCapabilities } from '../../../src/backends/database/define-database.ts'
import { mongodb } from '../../../src/backends/mongodb.ts'
import type { StoreDocument } from '../../../src/backends/mongodb/documents.ts'
import { STORE } from '../../../src/clients/mongodb/layout.ts'
import { playOnDatabase } from '../database-conformance.ts'
import { urlOf, type MongoServers } from '../mongodb.ts'

async function edit({ url }: MongoServers, change: (db: Db) => Promise<unknown>): Promise<void> {
  await using client = new MongoClient(url, { writeConcern: { w: 'majority' } })
  await change(client.db())
}

export function playOnMongo(start: () => Promise<MongoServers>): void {
  playOnDatabase({
    name: 'mongodb',
    capabilities: databaseCapabilities,
    start,
    // The server creates one collection at a time, so concurrent cases would time out while they wait for theirs.
    prepare: (server, prefix) =>
      edit(server, async (db) => {
        await db.createCollection(`${prefix}_session`)
        await db
          .collection<typeof STORE & StoreDocument>(`${prefix}_election`)
          .insertOne({ ...STORE, scope: `mongodb:${prefix}`, isNew: true })
      }),
    // On a busy machine, winning 200 elections takes about a second.
    leaseMs: 4000,
    backend: (address, options) => mongodb({ database: urlOf(address), ...options }),
    edits: (server, prefix) => ({
      reassign: () =>
        edit(server, async (db) => {
          const rows = db.collection<{ _id: string; session: string; holder: string }>(`${prefix}_election`)
          const { session, holder } = (await rows.findOne({ _id: 'reports' }))!
          await rows.updateOne({ _id: 'billing' }, { $set: { session, holder } })
        }),
      prolong: () =>
        edit(server, (db) =>
          db
            .collection<{ _id: string }>(`${prefix}_session`)
            .updateOne({ _id: 'former' }, [{ $set: { expiresAt: { $add: ['$expiresAt', 86_400_000] } } }]),
        ),
      overwrite: (_id, metadata) =>
        edit(server, (db) =>
          db.collection<{ _id: string }>(`${prefix}_election`).updateOne({ _id }, { $set: { metadata } }),
        ),
    }),
    // The client closes its own sockets, which takes until their timeout if the server is slow or silent.
    ownsSockets: false,
    skip: [
      {
        case: 'the lease of a grant counts from before the request was sent, not from the answer',
        reason: 'a win takes three round trips, so at a fifth of the lease each the session expires first',
      },
      {
        case: 'a renewal that was long on its way never takes a deadline back',
        reason:
          'the pool may open a connection for any renewal, and two such round trips exceed its time limit',
      },
    ],
    isRequest: (piece) => piece.includes('writeConcern'),
  })
}
