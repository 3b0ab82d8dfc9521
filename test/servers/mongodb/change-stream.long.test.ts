/** The consumer of the page on MongoDB, as it is printed. */
import { MongoClient, type ChangeStreamInsertDocument } from 'mongodb'
import { expect, it, onTestFinished } from 'vitest'
import { memory, memorySpace } from '../../../src/backends/memory.ts'
import { createElection, type Leadership } from '../../../src/index.ts'
import { documentedExample } from '../../conformance/documented-example.ts'
import { MongoServers, urlOf } from '../mongodb.ts'
import { FaultProxy } from '../proxy.ts'

type Follow = (
  client: MongoClient,
  leadership: Leadership,
  handle: (change: ChangeStreamInsertDocument) => unknown,
) => Promise<void>

it('loses no change through an early handover, an outage at its start and a dropped collection', async () => {
  const page = 'backends/mongodb'
  const { follow } = await documentedExample<{ follow: Follow }>(page, '## Consuming a change stream')
  const server = await MongoServers.replicaSet(1)
  onTestFinished(() => server.close())
  const proxy = await FaultProxy.to(server.address)
  onTestFinished(() => proxy.close())
  const writer = new MongoClient(server.url)
  onTestFinished(() => writer.close())
  const order = (number: number) => writer.db().collection('orders').insertOne({ number })
  const position = () => writer.db().collection('positions').findOne()

  const space = memorySpace()
  const handled: number[] = []
  async function startReplica() {
    const client = new MongoClient(urlOf(proxy.address), { serverSelectionTimeoutMS: 1000 })
    const failures: unknown[] = []
    const onBackgroundFailure = (failure: unknown): void => void failures.push(failure)
    const backend = memory({ space, timing: { leaseMs: 60_000 }, onBackgroundFailure })
    const election = createElection({ name: 'orders', backend })
    const stop = (): Promise<void> => election.close().then(() => client.close())
    onTestFinished(stop)
    await election.start({
      endless: true,
      onElected: (leadership) =>
        follow(
          client,
          leadership,
          ({ fullDocument }) => fullDocument && handled.push(fullDocument['number']),
        ),
    })
    return { failures, stop }
  }

  const first = await startReplica()
  await expect.poll(position).not.toBeNull()
  await first.stop()
  await order(1)

  await proxy.refuse()
  const second = await startReplica()
  await expect.poll(() => second.failures).not.toEqual([])
  await proxy.heal()
  await order(2)
  await expect.poll(() => handled, { timeout: 60_000 }).toEqual([1, 2])

  const failuresBefore = second.failures.length
  await second.stop()
  expect(second.failures).toHaveLength(failuresBefore)
  await order(3)
  await startReplica()
  await expect.poll(() => handled).toEqual([1, 2, 3])

  // The position follows the oplog while the collection is quiet, or it would expire.
  const positions = new Set<string>()
  const countPositions = async () => positions.add(JSON.stringify(await position())).size
  await expect.poll(countPositions).toBeGreaterThan(2)

  await writer.db().collection('orders').drop()
  await order(4)
  await expect.poll(() => handled).toEqual([1, 2, 3, 4])
})
