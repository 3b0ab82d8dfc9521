import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { expect, it } from 'vitest'
import { manualClock } from '../../../testing/manual-clock.ts'
import { encodeFrame } from './frame.ts'
import { TcpConnection } from './tcp-connection.ts'

it('closes a connection only if a frame stays incomplete', async () => {
  const clock = manualClock()
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const reported: string[] = []
  const open = async (name: string, ...pieces: readonly Buffer[]): Promise<Socket> => {
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1')
    const [accepted] = (await once(server, 'connection')) as [Socket]
    const connection = new TcpConnection(accepted, clock, 1000)
    const closed = (reason: string): void => void reported.push(`${name}: ${reason}`)
    connection.handOver({ frame: () => undefined, closed }, 1000)
    for (const piece of pieces) {
      client.write(piece)
      await once(accepted, 'data')
    }
    return client
  }
  const frame = encodeFrame('message', Buffer.from('{}'))
  const [head, rest] = [frame.subarray(0, 4), frame.subarray(4)]
  const clients = [await open('whole', head, rest), await open('half', frame, head)]
  clock.advance(9_999)
  expect(reported).toEqual([])
  clock.advance(1)
  expect(reported).toEqual(['half: a frame was not complete after 10000 ms'])
  for (const client of clients) client.destroy()
  server.close()
})
