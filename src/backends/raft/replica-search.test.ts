import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import type { ShownReplica } from '../../cluster/wire/discovery-messages.ts'
import type { Connector } from '../../seams/connector.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { ReplicaSearch } from './replica-search.ts'

it('the search times out if the `discover` function never settles', async () => {
  const clock = manualClock()
  const search = new ReplicaSearch({
    clock,
    connector: {} as Connector,
    signal: new AbortController().signal,
    lookUp: () => new Promise(() => undefined),
  })
  const looking = search.look(null, undefined)
  clock.advance(30_000)
  await expect(looking).rejects.toThrow('`discover` gave no answer within 30 s')
})

it('a replica waits to be named for one minute at most', () => {
  const clock = manualClock()
  const search = new ReplicaSearch({
    clock,
    connector: {} as Connector,
    signal: new AbortController().signal,
    lookUp: () => Promise.resolve([]),
  })
  clock.advance(59_000)
  expect([search.awaitsOwnName, search.lacksOwnName]).toEqual([true, false])
  clock.advance(1000)
  expect([search.awaitsOwnName, search.lacksOwnName]).toEqual([false, true])
})

/** A search at one address, whose host refuses each connection after `host.delayMs`. */
function searchAt(address: string, host: { delayMs: number }) {
  const clock = manualClock()
  const dial: Connector['dial'] = (_address, _bytes, on) =>
    clock.setTimer(host.delayMs, () => on.failed('connection refused', 'refused'))
  const search = new ReplicaSearch({
    clock,
    connector: { dial } as Connector,
    signal: new AbortController().signal,
    lookUp: () => Promise.resolve([address]),
  })
  const look = async (): Promise<string> => {
    const startMs = clock.monotonicMs()
    const looking = search.look(null, undefined).then(() => clock.monotonicMs() - startMs)
    for (let step = 0; step < 30; step++) {
      await setImmediate()
      clock.advance(50)
    }
    return `${search.view.get(address)?.is} after ${await looking} ms`
  }
  return { search, look }
}

it('only one look waits for a silent address, and a slow answer is still found', async () => {
  const host = { delayMs: 60_000 }
  const { look } = searchAt('a:1', host)
  expect([await look(), await look()]).toEqual(['silent after 1000 ms', 'silent after 50 ms'])
  host.delayMs = 300
  expect([await look(), await look()]).toEqual(['silent after 50 ms', 'refused after 300 ms'])
})

it('a replica that takes over a vote is a newcomer, although it has the address of that voter', async () => {
  const { search, look } = searchAt('a:1', { delayMs: 0 })
  await look()
  expect(search.hasNewcomer(['a:1'])).toBe(false)
  search.view = new Map([['a:1', { is: 'replica', replica: { isMember: false } as ShownReplica }]])
  expect(search.hasNewcomer(['a:1'])).toBe(true)
})

it('uses a slow answer after a failed look-up, if no voter is at the old addresses', async () => {
  const clock = manualClock()
  const dial: Connector['dial'] = (_address, _bytes, on) =>
    clock.setTimer(1, () => on.failed('connection refused', 'refused'))
  let calls = 0
  const search = new ReplicaSearch({
    clock,
    connector: { dial } as Connector,
    signal: new AbortController().signal,
    lookUp: () =>
      ++calls === 1 ? Promise.reject(new Error('down')) : pause(clock, 2000).then(() => ['new:1']),
  })
  const cluster = { plan: { members: [{}] } as never, peers: { a: 'old:1' } }
  const looks = search.look(cluster, undefined).catch(() => search.look(cluster, undefined))
  await clock.advanceAsync(3000)
  await looks
  expect([...search.named]).toEqual(['new:1'])
})

it('shows no old address while `discover` fails and no voter answers, so that no cluster is founded there', async () => {
  const clock = manualClock()
  const dial: Connector['dial'] = (_address, _bytes, on) =>
    clock.setTimer(1, () => on.failed('connection refused', 'refused'))
  const search = new ReplicaSearch({
    clock,
    connector: { dial } as Connector,
    signal: new AbortController().signal,
    lookUp: () => Promise.reject(new Error('down')),
  })
  search.remember('spare:1')
  const look = search
    .look({ plan: { members: [{}] } as never, peers: { a: 'old:1' } }, undefined)
    .catch(String)
  await clock.advanceAsync(3000)
  expect([await look, search.view.size]).toEqual(['Error: down', 0])
})
