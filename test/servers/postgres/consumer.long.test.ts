import { expect, it, onTestFinished } from 'vitest'
import { patiently, priceOn, startPriceFeed } from '../../examples/price-feed.ts'
import { startReplicas, type Replica } from '../../examples/replicas.ts'
import { PostgresServer } from '../postgres.ts'

const leads = ({ output }: Replica): boolean =>
  output.match(/' (no longer )?leads election/g)?.at(-1) === "' leads election"

it('consumer: one replica holds the feed through disconnects, SIGTERM and a pause, and all answer', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const feed = await startPriceFeed()
  const replicas = startReplicas('consumer/main.js', 3, { DATABASE_URL: server.url, FEED_URL: feed.url })
  await expect.poll(() => replicas.lines(), patiently).toHaveLength(3)
  let connections = 0
  /** Waits for the next connection, and for its price to reach `live`. Returns the replica that has connected. */
  const nextConsumer = async (live: readonly Replica[]): Promise<Replica> => {
    const socket = await feed.connection(++connections)
    socket.send(`${connections}`)
    await expect
      .poll(() => Promise.all(live.map(priceOn)), patiently)
      .toEqual(live.map(() => `200 ${connections}`))
    expect(feed.sockets).toHaveLength(connections)
    return live.find(leads)!
  }

  // More disconnects than replicas, both orderly and abrupt.
  for (const end of ['close', 'terminate', 'close', 'terminate'] as const) {
    await nextConsumer(replicas.all)
    feed.sockets.at(-1)![end]()
  }

  const stopped = await nextConsumer(replicas.all)
  const before = stopped.output.length
  stopped.process.kill('SIGTERM')
  expect(await stopped.ended, stopped.output).toBe(0)
  expect(stopped.output.slice(before)).not.toContain('Warning')

  const remaining = replicas.all.filter((each) => each !== stopped)
  const paused = await nextConsumer(remaining)
  expect(feed.open()).toHaveLength(1)
  const stale = feed.sockets.at(-1)!
  paused.process.kill('SIGSTOP')
  await nextConsumer(remaining.filter((each) => each !== paused))
  stale.send('stale')
  paused.process.kill('SIGCONT')
  await expect.poll(() => priceOn(paused), patiently).toBe(`200 ${connections}`)
  await expect.poll(() => feed.open().length, patiently).toBe(1)
  expect(stale.readyState).not.toBe(stale.OPEN)
  await replicas.stop()
})
