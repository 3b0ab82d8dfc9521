/** The far side of `examples/consumer`. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished } from 'vitest'
import { WebSocketServer, type WebSocket } from 'ws'
import type { Replica } from './replicas.ts'

export const patiently = { timeout: 60_000 }

export interface PriceFeed {
  readonly url: string
  /** Every connection so far, oldest first. */
  readonly sockets: readonly WebSocket[]
  open(): readonly WebSocket[]
  /** Resolves with the connection of that number, counted from 1, once it exists. */
  connection(number: number): Promise<WebSocket>
}

export async function startPriceFeed(): Promise<PriceFeed> {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  const sockets: WebSocket[] = []
  server.on('connection', (socket) => void sockets.push(socket.on('error', () => undefined)))
  onTestFinished(() => {
    for (const socket of sockets) socket.terminate()
    server.close()
  })
  await once(server, 'listening')
  return {
    url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}`,
    sockets,
    open: () => sockets.filter((socket) => socket.readyState === socket.OPEN),
    async connection(number) {
      await expect.poll(() => sockets.length, patiently).toBeGreaterThanOrEqual(number)
      return sockets[number - 1]!
    },
  }
}

/** The answer of a replica to `GET /price`, at the URL that it has printed. */
export async function priceOn(replica: Replica): Promise<string> {
  const answer = await fetch(replica.lines()[0] ?? '')
  return `${answer.status} ${await answer.text()}`
}
