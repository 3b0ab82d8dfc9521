/** Observers whose first peer does not serve them, on virtual time. */
import { describe, expect, it } from 'vitest'
import { MandateError } from '../../../errors.ts'
import type { AnswerMessage, RequestMessage } from '../../cluster/logless/core.ts'
import type { ConnectClient } from '../../../seams/transport.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { engineWorld } from '../../../../test/support/peer-world.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import type { Guarantee } from '../../../contract/backend.ts'
import { classicEngine } from '../bully/classic/engine.ts'
import { bullyEngine } from '../bully/engine.ts'
import { paxosEngine } from '../paxos/engine.ts'
import { EngineDriver } from './driver.ts'
import type { Engine, ObserverCore } from './engine.ts'
import { LoglessObserver } from './observer.ts'

/** How long a dial waits for the handshake of a stopped process, whose kernel still accepts the connection. */
const helloMs = 2000

type Connect<Request, Reply> = ConnectClient<RequestMessage<Request>, AnswerMessage<Reply>>

/** The states that an observer reports within `waitMs`. */
async function reported<Request, Reply, Rec extends object, G extends Guarantee>(
  engine: Engine<Request, Reply, Rec, G>,
  dials: Dials,
  waitMs: number,
): Promise<readonly string[]> {
  const world = engineWorld(engine, { timing: 'default' })
  await world.start()
  await world.advance(500)
  const clock = world.clockOf('client')
  let dialled = 0
  const connectClient: Connect<Request, Reply> = async (request) => {
    if (++dialled > dials.failing) return world.network.connectClient(request)
    await new Promise<void>((resolve) => void clock.setTimer(dials.hangsMs, () => resolve()))
    throw new MandateError('BACKEND_UNAVAILABLE', `${request.address} hangs`, {})
  }
  const driver = new EngineDriver(
    engine,
    {
      peers: { a: 'a', b: 'b', c: 'c' },
      cluster: 'memory',
      timing: world.timing,
      tokenBase: 0n,
    },
    {
      edges: { peer: null, connectClient },
      env: { clock, random: seededRandom(1), report: () => undefined },
    },
  )
  const states: string[] = []
  const observer = await driver.openObserver()
  observer.observe('billing', {
    led: ({ id }) => void states.push(`led by ${id}`),
    vacant: () => void states.push('vacant'),
    unknown: (cause) => void states.push(cause instanceof Error ? cause.message : String(cause)),
  })
  await world.advance(waitMs)
  await observer.close()
  await world.close()
  return states
}

interface Dials {
  /** The time until the first dial fails, in ms. */
  readonly hangsMs: number
  /** How many dials fail, from the first one on. */
  readonly failing: number
}

const engines = {
  paxos: (dials: Dials, waitMs: number) => reported(paxosEngine, dials, waitMs),
  bully: (dials: Dials, waitMs: number) => reported(bullyEngine, dials, waitMs),
  'bully without a quorum': (dials: Dials, waitMs: number) => reported(classicEngine, dials, waitMs),
}

describe.each(Object.entries(engines))('an observer of %s', (_, play) => {
  it('reports nothing while its first connection hangs', async () => {
    expect(await play({ hangsMs: helloMs, failing: 1 }, helloMs + 1000)).toEqual(['vacant'])
  })

  it('reports why no peer can be reached, and keeps trying', async () => {
    const states = await play({ hangsMs: 1, failing: 3 }, 3000)
    expect(states).toEqual([
      expect.stringMatching(/^the state is unknown: no peer answers \(.*hangs/),
      'vacant',
    ])
  })
})

it.each([
  { isPeer: false, elections: ['split'], changes: true },
  { isPeer: false, elections: ['split', 'known'], changes: false },
  { isPeer: true, elections: ['split'], changes: false },
])(
  'only a client that knows no election changes its peer for a split one: %j',
  async ({ isPeer, elections, changes }) => {
    const clock = manualClock()
    const none = () => []
    const core: ObserverCore<never, never> = {
      beatMs: 100,
      end: none,
      beat: none,
      received: none,
      close: none,
      forgetAnswers: none,
      begin: (election) =>
        election === 'split'
          ? [{ type: 'observed', election, state: { is: 'unknown', reason: 'split' }, isSplit: true }]
          : [{ type: 'observed', election, state: { is: 'vacant' } }],
    }
    const env = { clock, random: seededRandom(1), report: none }
    const { timing } = engineWorld(paxosEngine, { timing: 'default' })
    let hasChanged = false
    const observer = new LoglessObserver(
      { env, voters: ['a', 'b', 'c'], timing, tokenBase: 0n },
      core,
      (on) => {
        clock.setTimer(1, () => on.up())
        return {
          host: isPeer ? ({} as never) : null,
          beats: false,
          send: none,
          close: none,
          change: () => void (hasChanged = true),
        }
      },
    )
    for (const election of elections) observer.observe(election, { led: none, vacant: none, unknown: none })
    await clock.advanceAsync(10_000)
    expect(hasChanged).toBe(changes)
  },
)
