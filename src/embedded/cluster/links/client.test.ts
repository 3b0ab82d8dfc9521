import { expect, it } from 'vitest'
import { MandateError } from '../../../errors.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { connectAsClient, type PeerProblem } from './client.ts'

const refusal = new MandateError('FORBIDDEN', 'not for observers', { reason: 'not for observers' })

/** The events of a client in ten seconds, while the peers answer like this. */
async function reported(answers: Readonly<Record<string, Error>>): Promise<readonly string[]> {
  const clock = manualClock()
  const events: string[] = []
  const note = (problems: readonly PeerProblem[]): void => {
    events.push(
      problems
        .map(({ target, code }) => `${target} ${code}`)
        .toSorted()
        .join(),
    )
  }
  const link = connectAsClient(
    {
      peers: Object.fromEntries(Object.keys(answers).map((id) => [id, id])),
      cluster: undefined,
      clock,
      random: seededRandom(1),
      unreachable: note,
      connect: ({ address }) => Promise.reject(answers[address] as Error),
    },
    {
      up: () => events.push('up'),
      down: () => undefined,
      message: () => undefined,
      gone: ({ code }) => events.push(`gone ${code}`),
    },
  )
  await clock.advanceAsync(10_000)
  link.close()
  return events
}

it('the link ends with the refusal when every peer refuses the role of the client', async () => {
  expect(await reported({ a: refusal, b: refusal })).toEqual(['gone FORBIDDEN'])
})

it('ends with the reason when a majority refuses the role, and one peer is down', async () => {
  expect(await reported({ a: refusal, b: new Error('connection refused'), c: refusal })).toEqual([
    'gone FORBIDDEN',
  ])
})

it('goes on while one peer does not answer, because that one may accept the credentials', async () => {
  const events = await reported({ a: refusal, b: new Error('connection refused') })
  expect(events.length).toBeGreaterThan(5)
  expect(new Set(events)).toEqual(new Set(['a FORBIDDEN,b BACKEND_UNAVAILABLE']))
})

it.each([
  ['replaces the connection to the only peer if it stays silent', false, ['dial', 'close', 'dial']],
  ['keeps the connection to the only peer if that one answers', true, ['dial']],
])('%s', async (_, answers, expected) => {
  const clock = manualClock()
  const calls: string[] = []
  let answer = (): void => undefined
  const link = connectAsClient<string, string>(
    {
      peers: { a: 'a:1' },
      cluster: undefined,
      clock,
      random: seededRandom(1),
      connect: ({ events }) => {
        calls.push('dial')
        answer = () => events.message('no quorum')
        return Promise.resolve({ send: () => undefined, close: () => void calls.push('close') } as never)
      },
    },
    { up: () => undefined, down: () => undefined, message: () => undefined, gone: () => undefined },
  )
  await clock.advanceAsync(100)
  link.change('no answer')
  await clock.advanceAsync(500)
  link.change('no answer')
  if (answers) answer()
  await clock.advanceAsync(10_000)
  expect(calls).toEqual(expected)
  link.close()
})

it('finds peers that have moved', async () => {
  const clock = manualClock()
  const peers = { a: 'a:1', b: 'b:1' }
  const dialled = new Set<string>()
  const link = connectAsClient(
    {
      peers,
      cluster: undefined,
      clock,
      random: seededRandom(1),
      connect: ({ address }) => Promise.reject(new Error(String(dialled.add(address).size))),
    },
    { up: () => undefined, down: () => undefined, message: () => undefined, gone: () => undefined },
  )
  await clock.advanceAsync(1000)
  peers.a = 'a:2'
  await clock.advanceAsync(10_000)
  link.close()
  expect([...dialled].toSorted()).toEqual(['a:1', 'a:2', 'b:1'])
})

it('dials at least every 400 ms while it may lead, so that peers without data learn of its lease', async () => {
  const clock = manualClock()
  const dialledAt: number[] = []
  let lose: ((reason: string) => void) | undefined
  const link = connectAsClient(
    {
      peers: { a: 'a:1' },
      cluster: undefined,
      role: 'candidate',
      clock,
      random: seededRandom(1),
      connect: ({ events }) => {
        if (dialledAt.push(clock.monotonicMs()) > 1) return Promise.reject(new Error('connection refused'))
        lose = (reason) => events.closed(reason)
        return Promise.resolve({ peer: 'a', cluster: 'c', send: () => undefined, close: () => undefined })
      },
    },
    { up: () => undefined, down: () => undefined, message: () => undefined, gone: () => undefined },
  )
  await clock.advanceAsync(10)
  lose?.('connection closed')
  await clock.advanceAsync(60_000)
  link.close()
  expect(dialledAt.length).toBeGreaterThan(150)
  expect(Math.max(...dialledAt.slice(1).map((at, index) => at - dialledAt[index]!))).toBeLessThan(400)
})

it('links that share a round begin with the peer that served last, and leave one that hangs or is partitioned', async () => {
  const clock = manualClock()
  const round = { order: ['hangs', 'mute', 'cut', 'sound'], position: 0 }
  const peers = { sound: 'sound', cut: 'cut', mute: 'mute', hangs: 'hangs' }
  const dialled: string[] = []
  for (let read = 0; read < 6; read++) {
    const link = connectAsClient(
      {
        peers,
        cluster: undefined,
        clock,
        random: seededRandom(read),
        round,
        connect: ({ address: peer }) => {
          dialled.push(peer)
          const made = { peer, cluster: 'c', send: () => undefined, close: () => undefined }
          return peer === 'hangs' ? new Promise<never>(() => undefined) : Promise.resolve(made)
        },
      },
      { up: () => undefined, down: () => undefined, message: () => undefined, gone: () => undefined },
    )
    await clock.advanceAsync(10)
    if (dialled.at(-1) === 'cut') link.change('no quorum')
    if (dialled.at(-1) === 'sound') link.served?.()
    link.close()
  }
  expect(dialled).toEqual(['hangs', 'mute', 'cut', 'sound', 'sound', 'sound'])
})

it.each([
  [10_000, 'b'],
  // The peer may be partitioned, and name outdated voters.
  [100, 'removed'],
])('after a connection of %i ms, dials %s', async (lastedMs, next) => {
  const clock = manualClock()
  const dialled: string[] = []
  const link = connectAsClient(
    {
      peers: { a: 'a', removed: 'removed', b: 'b' },
      cluster: undefined,
      clock,
      random: seededRandom(1),
      round: { order: ['a', 'removed', 'b'], position: 0 },
      voters: () => ['a', 'b'],
      connect: ({ address: peer }) => {
        dialled.push(peer)
        return Promise.resolve({ peer, cluster: 'c', send: () => undefined, close: () => undefined })
      },
    },
    { up: () => undefined, down: () => undefined, message: () => undefined, gone: () => undefined },
  )
  await clock.advanceAsync(lastedMs)
  link.change('no answer')
  await clock.advanceAsync(10)
  link.close()
  expect(dialled).toEqual(['a', next])
})

it.each([
  ['a', ['patient', 'patient', 'patient']],
  ['abc', [undefined, undefined, undefined]],
  ['abcde', [undefined, 'hurried', undefined]],
])(
  'with the peers %s, dials with a short timeout as often as further peers may be dead',
  async (ids, expected) => {
    const clock = manualClock()
    const paces: unknown[] = []
    const link = connectAsClient(
      {
        peers: Object.fromEntries(ids.split('').map((id) => [id, id])),
        cluster: undefined,
        role: 'candidate',
        clock,
        random: seededRandom(1),
        connect: async ({ pace, events }) => {
          if (paces.push(pace) > 1) throw new Error('no answer')
          clock.setTimer(10, () => events.closed('restart'))
          return { peer: 'a', cluster: '', send: () => undefined, close: () => undefined }
        },
      },
      { up: () => undefined, down: () => undefined, message: () => undefined, gone: () => undefined },
    )
    await clock.advanceAsync(1000)
    link.close()
    expect(paces.slice(0, 3)).toEqual(expected)
  },
)
