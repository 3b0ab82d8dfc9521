import { expect, it } from 'vitest'
import { seededRandom } from '../../testing/seeded-random.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import type { ZooKeeperClient } from '../../clients/zookeeper/client.ts'
import { dialects } from './dialects.ts'
import { ZooKeeperObservers, type ZooKeeperObserverOptions } from './observer.ts'

type Events = Required<Parameters<ZooKeeperObserverOptions['connect']>[0]>

it('a connection that breaks while its session closes has no effect on the next session', async () => {
  const clock = manualClock()
  const clients: Events[] = []
  const observers = new ZooKeeperObservers({
    dialect: dialects['curator-latch'],
    tokenBase: 0n,
    env: { clock, random: seededRandom(1), report: () => undefined },
    connect: (on) => {
      clients.push(on as Events)
      const nobody = () => Promise.resolve({ children: [] })
      const quiet = { start: () => undefined, close: () => undefined, unwatch: () => undefined }
      return { ...quiet, sync: () => Promise.resolve(), getChildren: nobody } as unknown as ZooKeeperClient
    },
    silenceMs: 1000,
  })
  const observe = (reported: string[]) =>
    observers.observe('x', {
      led: () => reported.push('led'),
      vacant: () => reported.push('vacant'),
      unknown: () => reported.push('unknown'),
    })
  const first: string[] = []
  const reader = observe(first)
  await clock.advanceAsync(0)
  clients[0]?.attached()
  await clock.advanceAsync(10)
  reader.close()
  const second: string[] = []
  observe(second)
  await clock.advanceAsync(0)
  clients[1]?.attached()
  await clock.advanceAsync(10)
  clients[0]?.detached('cut')
  await clock.advanceAsync(5000)
  expect([first, second]).toEqual([['vacant'], ['vacant']])
  clients[1]?.detached('cut')
  await clock.advanceAsync(1000)
  expect(second).toEqual(['vacant', 'unknown'])
})

it.each([0, 1, 2, 3])('a change %i microtasks after a read leads to another read', async (microtasks) => {
  const clock = manualClock()
  const watches: (() => void)[] = []
  const client = {
    start: () => undefined,
    close: () => undefined,
    unwatch: () => undefined,
    sync: () => Promise.resolve(),
    getChildren: (_path: string, watch: () => void) => {
      watches.push(watch)
      return Promise.resolve({ children: [] })
    },
  }
  const observers = new ZooKeeperObservers({
    dialect: dialects['curator-latch'],
    tokenBase: 0n,
    silenceMs: 1000,
    env: { clock, random: seededRandom(1), report: () => undefined },
    connect: () => client as unknown as ZooKeeperClient,
  })
  const change = (left: number): void => (left === 0 ? watches[0]!() : queueMicrotask(() => change(left - 1)))
  observers.observe('x', { led: () => undefined, unknown: () => undefined, vacant: () => change(microtasks) })
  await clock.advanceAsync(0)
  expect(watches).toHaveLength(2)
  observers.close()
})
