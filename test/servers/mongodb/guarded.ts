/** Replicas and transactions for the tests of MongoDB's guard. */
import { MongoClient, type ClientSession, type MongoClientOptions } from 'mongodb'
import { createMandate } from '../../../src/app/index.ts'
import { mongodb, type MongodbDatabase } from '../../../src/backends/mongodb.ts'
import { ANY_MARK } from '../../../src/clients/mongodb/marks.ts'
import type { BackgroundFailure } from '../../../src/contract/backend.ts'
import type { FenceSource } from '../../../src/fencing/database/fence-source.ts'

export const PATIENTLY = { waitMs: 60_000 }

interface ReplicaOptions {
  /** Also the name of the collection of orders. */
  readonly prefix: string
  readonly leaseMs?: number | undefined
  /** The database of the orders. @default that of the elections */
  readonly ordersIn?: string
  readonly client?: MongoClientOptions
  /** @default the replica's client */
  readonly database?: MongodbDatabase
  readonly Client?: typeof MongoClient
}

export type Replica = Awaited<ReturnType<typeof replica>>

export async function replica(url: string, options: ReplicaOptions) {
  const { prefix, leaseMs = 60_000, Client = MongoClient } = options
  const client = await new Client(url, options.client).connect()
  const reports: BackgroundFailure[] = []
  const onBackgroundFailure = (failure: BackgroundFailure): void => void reports.push(failure)
  const backend = mongodb({ database: options.database ?? client, prefix, leaseMs, onBackgroundFailure })
  const shop = createMandate({ name: 'shop', backend, logger: false })
  const orders = client.db(options.ordersIn).collection(prefix)
  await orders.createIndex({ buyer: 1 })

  function begin(): ClientSession {
    const session = client.startSession()
    session.startTransaction()
    return session
  }

  return {
    client,
    shop,
    orders,
    reports,
    begin,
    /** Resolves with a checked transaction that has written an order, and is still open. */
    async open(holder: FenceSource, buyer: string): Promise<ClientSession> {
      const session = begin()
      await shop.guard.check(session, holder)
      await orders.insertOne({ buyer }, { session })
      return session
    },
    /** Ignores every error of the transaction, and resolves with the code of the check's. */
    async carryOn(session: ClientSession, holder: FenceSource, buyer: string): Promise<unknown> {
      const code = await shop.guard.check(session, holder).catch((error: { code: unknown }) => error.code)
      await orders.insertOne({ buyer }, { session }).catch(() => undefined)
      await session.commitTransaction().catch(() => undefined)
      await session.endSession()
      return code
    },
    buyers: (): Promise<unknown[]> =>
      orders
        .find()
        .sort({ buyer: 1 })
        .map(({ buyer }): unknown => buyer)
        .toArray(),
    countMarks: (): Promise<number> =>
      client
        .db()
        .collection(`${prefix}_session`)
        .countDocuments(ANY_MARK as object),
    async [Symbol.asyncDispose](): Promise<void> {
      await shop.close()
      await backend.close()
      await client.close()
    },
  }
}
