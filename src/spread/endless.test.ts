import { afterEach, beforeEach, expect, it } from 'vitest'
import { refusalOf } from '../../test/support/refusal.ts'
import { SpreadWorld, tenants } from '../../test/support/spread-world.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { KeyWork } from './options.ts'
import { decodeSeat } from './seat-report.ts'

let world: SpreadWorld

beforeEach(() => void (world = new SpreadWorld(tenants(4))))
afterEach(() => expect(world.violations).toEqual([]))

const startsOf = (key: string) => world.started.filter((leadership) => leadership.key === key).length

/** Work whose runs for `tenant-0` return after the given times. Every other run lasts as long as its leadership. */
function returningAfter(timesMs: number[]): KeyWork {
  return (key, { signal, lost }) => {
    const ms = key === 'tenant-0' ? timesMs.shift() : undefined
    return ms === undefined ? lost : pauseAtMost(world.cluster.clock, ms, signal)
  }
}

async function reportedKeys(): Promise<string[]> {
  await world.cluster.advance(2500)
  const seat = world.cluster.process('reader').election('tenants.spread.seat.0')
  const state = await world.cluster.run(seat.current())
  if (state.type !== 'led') throw new Error('nobody has the seat')
  return decodeSeat(state.leader.metadata).examples.map(({ key }) => key)
}

it('runs only the key again whose endless work returns, and reports it until a return is routine', async () => {
  const attempts: number[] = []
  world.add({
    endless: true,
    work: returningAfter([0, 0, 9999, 10_000, 0, 0]),
    onError: (_error, attempt) => (attempts.push(attempt), 'retry'),
  })
  await world.cluster.until(() => startsOf('tenant-0') === 4)
  expect(await reportedKeys()).toEqual(['tenant-0'])
  await world.cluster.until(() => startsOf('tenant-0') === 7)
  expect(await reportedKeys()).toEqual([])
  expect(attempts).toEqual([1, 2, 3, 1, 2, 3])
  expect(world.keys.map(startsOf)).toEqual([7, 1, 1, 1])
})

it('keeps its keys, and logs each of them once, if their server hangs up every 15 s', async () => {
  const work: KeyWork = (_key, { signal }) => pauseAtMost(world.cluster.clock, 15_000, signal)
  const { process } = world.add({ endless: true, work })
  await world.start(1, { endless: true })
  await world.cluster.advance(180_000)
  const keys = world.started.filter(({ candidateId }) => candidateId === process.id).map(({ key }) => key)
  expect(keys.length).toBeGreaterThanOrEqual(2 * 11)
  expect(process.failures).toHaveLength(new Set(keys).size)
})

it('reports no failure of endless work that returns because its key moves, is removed or is closed', async () => {
  const [first] = await world.start(1, { endless: true })
  world.add({ endless: true })
  await world.cluster.until(() => world.loads().join() === '2,2')
  world.setKeys(tenants(3))
  await world.stop(first!)
  await world.untilAllLed()
  expect(first!.process.failures).toEqual([])
})

it('reports no failure of endless work that hears of the shutdown before its key is aborted', async () => {
  const shutdown = new AbortController()
  const { signal } = shutdown
  const work = () => pauseAtMost(world.cluster.clock, 3_600_000, signal)
  const [replica] = await world.start(1, { endless: true, signal, work })
  shutdown.abort()
  await world.cluster.run(replica!.running)
  expect(replica!.process.failures).toEqual([])
  expect(world.started).toHaveLength(4)
})

it('refuses an endless that is no boolean', async () => {
  await expect(world.add({ endless: 'yes' as never }).running).rejects.toThrow(refusalOf('endless'))
})
