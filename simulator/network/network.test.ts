import { expect, test } from 'vitest'
import type { Connection, ConnectionEvents, Frame } from '../../src/seams/connector.ts'
import { carrying } from './payload.ts'
import type { RouteQuality } from './route.ts'
import { Stream } from '../plan/random-streams.ts'
import { stage, type Stage, type StageProcess } from '../testing/stage.ts'

interface Line {
  readonly world: Stage
  readonly a: StageProcess
  readonly b: StageProcess
  readonly near: Connection
}

const calm: Partial<RouteQuality> = { minMs: 1, maxMs: 1, faulty: false }

const frameOf = (message: unknown): Frame => ({ type: 'message', payload: carried.encode(message) })
const carried = carrying<unknown>({ encode: () => new Uint8Array(), decode: () => undefined }, false, () => 0)

/**
 * A connection from `a` to `b`. Everything that arrives at either end is recorded, and so is the end of the connection.
 * With `isPeers` it connects two peers instead of a client and a peer, and the network may then drop its messages.
 */
async function line(coalescing = 0, isPeers = true): Promise<Line> {
  const world = stage(calm, coalescing)
  const [a, b] = [world.add('a'), world.add('b')]
  let far: Connection | undefined
  let near: Connection | undefined
  const events = (who: string): ConnectionEvents => ({
    frame: ({ type, payload }) => {
      if (type === 'message') world.tell(`${who} hears ${String(carried.decode(payload))}`)
    },
    closed: (reason) => world.tell(`${who}: ${reason}`),
  })
  world.network.listen({
    process: b.process,
    accept: (end) => {
      far = end
      end.handOver(events('b'), 0)
    },
  })
  world.inside(a.process, () =>
    world.network.dial(a.process, 'b', {
      failed: (_reason, kind) => world.tell(`dial ${kind}`),
      connected: (end) => {
        near = end
        end.handOver(events('a'), 0)
        end.send({ type: isPeers ? 'peer-hello' : 'client-hello', payload: new Uint8Array() })
      },
    }),
  )
  await world.pass(100)
  if (near === undefined || far === undefined) throw new Error(`no connection: ${world.told.join()}`)
  return { world, a, b, near }
}

function send({ world, near, a }: Line, count: number): void {
  world.inside(a.process, () => {
    for (let i = 1; i <= count; i++) near.send(frameOf(i))
  })
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)
const heard = ({ world }: Line): number[] =>
  world.told.filter((text) => text.includes('b hears')).map((text) => Number(text.split(' ').at(-1)))
const struck = ({ world }: Line, fault: string): number => world.struck.get(fault) ?? 0
const weather = ({ world }: Line, quality: Partial<RouteQuality>): void => {
  const route = world.network.route('a', 'b')
  route.quality = { ...route.quality, ...quality, faulty: true }
}

function dial({ world, a }: Line, to: string): void {
  world.inside(a.process, () =>
    world.network.dial(a.process, to, {
      failed: (_reason, kind) => world.tell(`dial ${kind}`),
      connected: () => world.tell('dial connected'),
    }),
  )
}

test('a lane keeps its order with any delays', async () => {
  const one = await line()
  weather(one, { minMs: 1, maxMs: 80 })
  send(one, 50)
  await one.world.pass(200)
  expect(heard(one)).toEqual(upTo(50))
})

test('a lost packet delays later ones, and no data is lost', async () => {
  const one = await line()
  weather(one, { loss: 0.2 })
  send(one, 50)
  await one.world.pass(100)
  expect(heard(one).length).toBeLessThan(50)
  await one.world.pass(1000)
  expect(heard(one)).toEqual(upTo(50))
  expect(struck(one, 'packet lost')).toBeGreaterThan(0)
})

test.each(['drop', 'duplicate', 'reorder', 'spike'] as const)(
  'a route with %s has this fault',
  async (fault) => {
    const one = await line()
    weather(one, { [fault]: 0.3, spikeMs: 500 })
    send(one, 60)
    await one.world.pass(100)
    const soon = heard(one)
    await one.world.pass(2000)
    const all = heard(one)
    const different = new Set(all)
    const inOrder = all.every((message, index) => index === 0 || message > (all[index - 1] as number))
    expect(different.size < 60, 'lost').toBe(fault === 'drop')
    expect(all.length > different.size, 'twice').toBe(fault === 'duplicate')
    expect(!inOrder, 'out of order').toBe(fault === 'duplicate' || fault === 'reorder')
    if (fault === 'spike') expect(soon.length).toBeLessThan(60)
  },
)

test('a lane keeps its order through repeated cuts', async () => {
  const one = await line(0, false)
  const chance = new Stream('cuts')
  const route = one.world.network.route('a', 'b')
  weather(one, { minMs: 1, maxMs: 40, loss: 0.1 })
  let sent = 0
  for (let round = 0; round < 400; round++) {
    if (chance.chance(0.3)) route.cut()
    else if (chance.chance(0.4)) route.mend()
    one.world.inside(one.a.process, () => {
      for (let count = chance.below(3); count > 0; count--) one.near.send(frameOf(++sent))
    })
    await one.world.pass(chance.between(0, 30))
  }
  route.mend()
  await one.world.pass(30_000)
  expect(heard(one)).toEqual(upTo(sent))
})

test('a client connection behaves like TCP: nothing is lost, doubled or reordered', async () => {
  const one = await line(0, false)
  weather(one, { drop: 0.5, duplicate: 0.5, reorder: 0.5 })
  one.world.inside(one.a.process, () => {
    for (const message of upTo(30)) one.near.send(frameOf(message))
  })
  await one.world.pass(500)
  expect(heard(one)).toEqual(upTo(30))
})

test('data that was sent during a cut arrives in order after the heal, within the length of the cut', async () => {
  const one = await line()
  one.world.network.route('a', 'b').cut()
  send(one, 5)
  await one.world.pass(1000)
  expect(heard(one)).toEqual([])
  one.world.network.route('a', 'b').mend()
  one.world.inside(one.a.process, () => one.near.send(frameOf(6)))
  await one.world.pass(1010)
  expect(heard(one)).toEqual(upTo(6))
  expect(struck(one, 'late flush')).toBe(1)
})

test('if one direction is cut, the other one carries only a window of packets', async () => {
  const one = await line()
  one.world.network.route('b', 'a').cut()
  send(one, 30)
  await one.world.pass(100)
  expect(heard(one)).toEqual(upTo(10))
  one.world.network.route('b', 'a').mend()
  await one.world.pass(200)
  expect(heard(one)).toEqual(upTo(30))
})

test('a reset ends the connection for both sides, with all data under way', async () => {
  const one = await line()
  send(one, 3)
  expect(one.world.network.reset('a', 'b')).toBe(true)
  await one.world.pass(50)
  expect(one.world.told.slice(-2).toSorted()).toEqual(['100 a: connection reset', '100 b: connection reset'])
  expect(heard(one)).toEqual([])
  expect(one.world.network.reset('a', 'b')).toBe(false)
})

test('the death of a process ends its connections, and new ones are refused', async () => {
  const one = await line()
  one.b.process.die()
  await one.world.pass(50)
  expect(one.world.told.at(-1)).toMatch(/^101 a: connection (closed|reset)$/)
  dial(one, 'b')
  await one.world.pass(50)
  expect(one.world.told.at(-1)).toBe('152 dial refused')
})

test('a machine without power neither ends nor refuses connections', async () => {
  const one = await line()
  one.b.up = false
  one.b.process.die()
  send(one, 1)
  dial(one, 'b')
  await one.world.pass(1500)
  expect(one.world.told.filter((text) => !text.includes('hears'))).toEqual([])
  // After its restart the kernel does not know the connection.
  one.b.up = true
  send(one, 1)
  await one.world.pass(50)
  expect(one.world.told.at(-1)).toBe('1602 a: connection reset')
})

test('a connection request gets no answer if either direction is cut', async () => {
  for (const [from, to] of [
    ['a', 'b'],
    ['b', 'a'],
  ] as const) {
    const one = await line()
    one.world.network.route(from, to).cut()
    dial(one, 'b')
    await one.world.pass(5000)
    expect(one.world.told.filter((text) => text.includes('dial'))).toEqual([])
  }
})

test('data that is sent at one instant may arrive in one read, in order', async () => {
  for (const [coalescing, reads] of [
    [0, 5],
    [1, 1],
  ] as const) {
    const one = await line(coalescing)
    one.world.network.route('a', 'b').quality = {
      ...one.world.network.route('a', 'b').quality,
      faulty: false,
    }
    send(one, 5)
    await one.world.pass(0.5)
    const before = one.world.scheduler.events
    await one.world.pass(20)
    expect(one.world.scheduler.events - before).toBe(reads)
    expect(heard(one)).toEqual(upTo(5))
  }
})
