import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { asBootstrapped } from '../../cluster/discovery/known-cluster.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import type { Connector } from '../../../seams/connector.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { pause } from '../../../waiting/pause.ts'
import { ReplicaSearch, type SearchRequest } from './replica-search.ts'

const FIRST_SEARCH: SearchRequest = { scope: 'all', known: null, needsNames: true, proposal: null }
const members = [{ id: 'a', storageId: 's', address: 'member:1', hasDisk: false }]
const known = asBootstrapped({ id: 'p', cluster: 'billing', founder: 'a', members, tokenFloor: 0, waitMs: 0 })

/** Every host refuses each connection after `host.delayMs`. */
function searchWith(lookUp: LookUp, host = { delayMs: 1 }, clock = manualClock()) {
  const dial: Connector['dial'] = (_address, _bytes, on) =>
    clock.setTimer(host.delayMs, () => on.failed('connection refused', 'refused'))
  const { signal } = new AbortController()
  const search = new ReplicaSearch({
    cluster: 'billing',
    clock,
    connector: { dial } as Connector,
    signal,
    lookUp,
  })
  /** Resolves with its duration. */
  const check = async (request = FIRST_SEARCH): Promise<number> => {
    const startMs = clock.monotonicMs()
    const looking = search.poll(request).then(() => clock.monotonicMs() - startMs)
    for (let step = 0; step < 30; step++) {
      await setImmediate()
      clock.advance(50)
    }
    return looking
  }
  return { search, poll: check, clock }
}

it('the search times out if the `discover` function never settles', async () => {
  const { search, clock } = searchWith(() => new Promise(() => undefined))
  const looking = search.poll(FIRST_SEARCH)
  clock.advance(30_000)
  await expect(looking).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
})

it('only one search waits for a silent address, and a slow answer is still found', async () => {
  const host = { delayMs: 60_000 }
  const { search, poll: check } = searchWith(() => Promise.resolve(['a:1']), host)
  const outcome = () => check().then((ms) => `${search.view.get('a:1')?.is} after ${ms} ms`)
  expect([await outcome(), await outcome()]).toEqual(['silent after 1000 ms', 'silent after 50 ms'])
  host.delayMs = 300
  expect([await outcome(), await outcome()]).toEqual(['silent after 50 ms', 'refused after 300 ms'])
})

it('a slow lookup does not hold up a search, and a later search uses its answer', async () => {
  const clock = manualClock()
  const { search, poll: check } = searchWith(() => pause(clock, 1400).then(() => ['new:1']), undefined, clock)
  await check({ ...FIRST_SEARCH, known, needsNames: false })
  expect([...search.view.keys()]).toEqual(['member:1'])
  await check({ ...FIRST_SEARCH, known, needsNames: false })
  expect([...search.named]).toEqual(['new:1'])
})

it('while `discover` fails, the old addresses are asked but do not count as named', async () => {
  let calls = 0
  const { search, poll: check } = searchWith(() =>
    ++calls === 1 ? Promise.resolve(['old:1']) : Promise.reject(new Error('down')),
  )
  await check()
  await check({ ...FIRST_SEARCH, known, needsNames: false })
  expect([[...search.view.keys()], [...search.named]]).toEqual([['old:1', 'member:1'], []])
})
