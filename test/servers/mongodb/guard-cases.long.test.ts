import { MongoClient } from 'mongodb'
import { mongodb } from '../../../src/backends/mongodb.ts'
import type { MongodbGuard } from '../../../src/fencing/index.ts'
import { playGuardCases, type Way } from '../guard-cases.ts'
import { MongoServers, urlOf } from '../mongodb.ts'

playGuardCases<MongoServers, MongodbGuard, 'check()'>({
  ways: ['check()'],
  async start() {
    const server = await MongoServers.replicaSet(1)
    await using client = new MongoClient(server.url)
    await client.db().createCollection('accounts')
    return server
  },
  connect(address, options) {
    const client = new MongoClient(urlOf(address))
    const accounts = client.db().collection<{ _id: string; balance: number }>('accounts')
    const checked: Way<MongodbGuard> = async (guard, holder, work) => {
      await using session = client.startSession()
      session.startTransaction({ writeConcern: { w: 'majority' } })
      await guard.check(session, holder)
      await work({
        read: async (_id) => (await accounts.findOne({ _id }, { session }))?.balance ?? 0,
        write: (_id, balance) =>
          accounts.updateOne({ _id }, { $set: { balance } }, { session, upsert: true }),
      })
      await session.commitTransaction()
    }
    return {
      backend: mongodb({ ...options, database: client }),
      ways: { 'check()': checked },
      close: () => client.close(),
    }
  },
})
