import { expect, it } from 'vitest'
import type { Codec } from '../../src/embedded/cluster/wire/codec.ts'
import type { Storage } from '../../src/seams/storage.ts'
import type { Transport } from '../../src/seams/transport.ts'
import { Meter } from './meter.ts'

const text: Codec<string> = {
  encode: (message) => Buffer.from(message),
  decode: (payload) => Buffer.from(payload).toString(),
}

/** A class like the real one, whose methods are not own properties. */
class Wire implements Transport<string, never, never> {
  readonly sent: string[] = []
  closed = false
  start(): Promise<void> {
    return Promise.resolve()
  }
  send(_to: string, message: string): void {
    this.sent.push(message)
  }
  sendToClient(): void {}
  problem(peer: string): string {
    return `${peer} is away`
  }
  reconnect(): void {
    this.sent.push('connects anew')
  }
  close(): Promise<void> {
    this.closed = true
    return Promise.resolve()
  }
}

it('counts each message with the header of its frame, and sends it', async () => {
  const meter = new Meter()
  const wire = new Wire()
  const metered = meter.transport(wire, text)
  metered.send('b', 'four', 'urgent')
  metered.send('c', 'a', 'bulk')
  await metered.close()
  expect(wire).toMatchObject({ sent: ['four', 'a'], closed: true })
  expect(metered.problem('b')).toBe('b is away')
  expect(meter.read()).toEqual({ messages: 2, bytes: 2 * 10 + 5, diskWrites: 0 })
})

it('keeps optional methods, which a peer needs to reinitialize', () => {
  const wire = new Wire()
  new Meter().transport(wire, text).reconnect?.()
  expect(wire.sent).toEqual(['connects anew'])
  const { renew } = new Meter().storage({ renew: () => 'renewed' } as unknown as Storage<string>)
  expect(renew?.()).toBe('renewed')
})

it('counts a lost message as sent', () => {
  const meter = new Meter()
  const wire = new Wire()
  const fates = [true, false, true]
  const metered = meter.transport(wire, text, () => fates.shift() ?? false)
  for (const message of ['x', 'y', 'z']) metered.send('b', message, 'urgent')
  expect(wire.sent).toEqual(['y'])
  expect(meter.read().messages).toBe(3)
})

it('counts a write as one fsync, however many records it has', () => {
  const meter = new Meter()
  const written: string[][] = []
  const disk: Storage<string> = {
    open: () => Promise.reject(new Error('not opened here')),
    append: (batch, done) => {
      written.push([...batch])
      done()
    },
    bytes: () => 7,
    close: () => Promise.resolve(),
  }
  const metered = meter.storage(disk)
  let confirmed = 0
  metered.append(['x', 'y'], () => confirmed++)
  metered.append(['z'], () => confirmed++)
  expect({ written, confirmed }).toEqual({ written: [['x', 'y'], ['z']], confirmed: 2 })
  expect(meter.read().diskWrites).toBe(2)
  expect(metered.bytes()).toBe(7)
})
