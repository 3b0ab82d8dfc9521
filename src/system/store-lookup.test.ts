import dns from 'node:dns'
import { once } from 'node:events'
import { createServer, type AddressInfo, type LookupFunction } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { seededRandom } from '../testing/seeded-random.ts'
import type { Lookup } from './resolver.ts'
import { socketLookup, storeSocket } from './store-lookup.ts'

const known: Lookup = (_host, done) => done(null, ['10.0.0.1', 'fd00::1', '10.0.0.2'])

function answerOf(lookup: LookupFunction, options: dns.LookupOptions): unknown {
  let answer: unknown
  lookup('db', options, (_error, found) => {
    answer = typeof found === 'string' ? found : found.map(({ address }) => address).join(' ')
  })
  return answer
}

it.each([
  [{}, '10.0.0.1'],
  [{ all: true }, '10.0.0.1 10.0.0.2 fd00::1'],
  [{ family: 6 }, 'fd00::1'],
  [{ family: 4, all: true }, '10.0.0.1 10.0.0.2'],
])('answers %j as a socket expects', (options, expected) => {
  expect(answerOf(socketLookup(known), options)).toBe(expected)
})

it('begins with any server of a cluster, in the preferred family', () => {
  const random = seededRandom(1)
  const lookup = socketLookup(known, () => random)
  const firsts = Array.from({ length: 20 }, () => answerOf(lookup, {}))
  expect(new Set(firsts)).toEqual(new Set(['10.0.0.1', '10.0.0.2']))
})

it('connects with an answer that came too late for the attempt before', async () => {
  const server = createServer((socket) => socket.end()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const asked: ((error: null, all: readonly dns.LookupAddress[]) => void)[] = []
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(((_host: string, _options: object, done: never) => {
    asked.push(done)
  }) as never)
  onTestFinished(() => {
    spy.mockRestore()
    server.close()
  })
  const { port } = server.address() as AddressInfo
  storeSocket().connect(port, 'store.test').destroy()
  asked.shift()?.(null, [{ address: '127.0.0.1', family: 4 }])
  const socket = storeSocket().connect(port, 'store.test')
  await once(socket, 'connect')
  socket.destroy()
  expect(asked).toHaveLength(1)
})
