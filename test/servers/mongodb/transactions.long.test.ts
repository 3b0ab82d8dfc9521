import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { MongoClient } from 'mongodb'
import { expect, it, onTestFinished } from 'vitest'
import { MongoServers } from '../mongodb.ts'

const LEADER = `
  const client = new (require('mongodb').MongoClient)(process.argv[1])
  const session = client.startSession()
  session.startTransaction()
  client.db().collection('invoices').updateOne({ number: 17 }, { $set: { fence: 1 } }, { session }).then(console.log)
`

it("lets a successor write after a leader was killed in a transaction, with the manual's parameter", async () => {
  const page = readFileSync(new URL('../../../docs/backends/mongodb.md', import.meta.url), 'utf8')
  const flags = /`(--setParameter transaction\S+)`/.exec(page)?.[1]?.split(' ') ?? []
  const server = await MongoServers.replicaSet(1, ...flags)
  onTestFinished(() => server.close())
  const client = new MongoClient(server.url)
  onTestFinished(() => client.close())
  const invoices = client.db().collection('invoices')
  await invoices.insertOne({ number: 17 })

  const leader = spawn(process.execPath, ['-e', LEADER, server.url], { stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void leader.kill('SIGKILL'))
  await once(leader.stdout, 'data')
  leader.kill('SIGKILL')

  const write = (maxTimeMS: number) =>
    invoices.updateOne({ number: 17 }, { $set: { fence: 2 } }, { maxTimeMS })
  await expect(write(100)).rejects.toMatchObject({ codeName: 'MaxTimeMSExpired' })
  // With the server's default, the transaction would last for at least 60 s.
  expect(await write(50_000)).toMatchObject({ modifiedCount: 1 })
})
