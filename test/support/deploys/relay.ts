/** Rolling deploys of the guide's outbox relay, each of which stops the leader in the middle of a request. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { Stage, until, type Mandate } from '../../cli/processes.ts'

const HANDOVERS = Number(process.env['RELAY_HANDOVERS'] ?? 6)
const REPLICAS = 3
/** Each leader sends this many messages before it is stopped. */
const MESSAGES = 30
/** How long the broker keeps the last of them waiting, so that the signal arrives first. */
const ANSWER_MS = 100

/** `start` starts PostgreSQL, and returns its URL. */
export function testRelayDeploys(start: () => Promise<string>): void {
  it('rolling deploys of a relay send each message once', { timeout: 50_000 * HANDOVERS }, async () => {
    const url = await start()
    const stage = new Stage()
    onTestFinished(() => stage.close())
    stage.program = fileURLToPath(new URL('relay.mjs', import.meta.url))
    const client = new pg.Client(url)
    await client.connect()
    await client.query(
      `CREATE TABLE outbox AS SELECT id, 'hello' AS body FROM generate_series(1, 100000) AS id`,
    )
    await client.query('ALTER TABLE outbox ADD PRIMARY KEY (id)')
    await client.end()

    const replicas: Mandate[] = []
    const stopped: Mandate[] = []
    const received: { readonly from: number; readonly id: number }[] = []
    const broker = createServer((request, response) => {
      const [from, id] = request.url!.split('/').slice(1).map(Number) as [number, number]
      received.push({ from, id })
      const isLast = received.filter((message) => message.from === from).length === MESSAGES
      if (!isLast || stopped.length === HANDOVERS) return void response.end()
      stopped.push(replicas[from]!)
      replicas[from]!.kill('SIGTERM')
      setTimeout(() => response.end(), ANSWER_MS)
    })
    await once(broker.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void broker.close())
    const env = {
      MANDATE_BACKEND: url,
      BROKER_URL: `http://127.0.0.1:${(broker.address() as AddressInfo).port}`,
    }
    const launch = (): number => replicas.push(stage.start([String(replicas.length)], env))
    const logs = (): string => replicas.map(({ stderr }) => stderr).join('')

    Array.from({ length: REPLICAS }, launch)
    for (let handover = 0; handover < HANDOVERS; handover++) {
      await until(() => stopped.length > handover, 'a leader to stop', logs)
      expect(await stopped[handover]!.ended, logs()).toBe(0)
      launch()
    }
    await until(() => new Set(received.map(({ from }) => from)).size > HANDOVERS, 'the last successor', logs)

    expect(received.map(({ id }) => id)).toEqual(received.map((_, index) => index + 1))
    expect(logs()).toBe('')
  })
}
