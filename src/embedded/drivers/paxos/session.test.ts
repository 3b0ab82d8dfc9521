import { expect, it } from 'vitest'
import { resolveTiming } from '../../../lease/timing.ts'
import type { PaxosReply, PaxosRequest } from '../../protocols/paxos/types.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import type { SessionCallbacks } from '../logless/engine.ts'
import { PaxosSession } from './session.ts'

it('campaigns in two hundred elections at a time, and lets timers run in between', () => {
  const asked: PaxosRequest[] = []
  const soon: (() => void)[] = []
  const nothing = (): void => undefined
  const callbacks: SessionCallbacks<PaxosRequest> = {
    phase: 'open',
    candidacies: new Map(),
    changePeer: nothing,
    opened: nothing,
    renewed: nothing,
    fails: nothing,
    closed: nothing,
    stop: nothing,
    post: (message) => void (message.type === 'ask' && asked.push(...message.requests)),
  }
  const env = { clock: manualClock(), random: seededRandom(1), report: nothing }
  const session = new PaxosSession(
    {
      env,
      voters: ['a', 'b', 'c'],
      timing: resolveTiming('default'),
      tokenBase: 0n,
      self: 'a',
      candidateId: 'x',
      leaseMs: 1000,
      soon: (task) => void soon.push(task),
    },
    callbacks,
  )
  const prepares = () => {
    for (const task of soon.splice(0)) task()
    return asked.filter(({ type }) => type === 'prepare')
  }
  for (let number = 0; number < 1000; number += 1) {
    const election = `e${number}`
    session.candidacy({ election, exclusivity: 'time', priority: 0, metadata: {} }).campaign()
  }
  expect(prepares()).toHaveLength(200)
  const by = { id: 'y', token: 1, exclusivity: 'time' } as const
  for (const request of prepares().slice(0, 50)) {
    if (request.type !== 'prepare') continue
    const { instance, ballot } = request
    const held: PaxosReply = {
      type: 'held',
      instance,
      ballot,
      by,
      silentMs: 0,
      told: 0,
      life: 1,
      tie: 1,
    }
    for (const peer of ['a', 'b']) session.heard(peer, [held])
  }
  expect(prepares()).toHaveLength(200)
  env.clock.advance(1)
  expect(prepares()).toHaveLength(250)
  session.stop()
})

it.each([
  ['a client', undefined, 600_001, 'the lease is 600001 ms, but this cluster grants clients at most 600000'],
  ['a client', undefined, 600_000, undefined],
  ['a peer', 'a', 600_001, undefined],
])(
  '%s (self: %s) with a lease of %i ms that gets no answer ends with the error: %s',
  (_, self, leaseMs, message) => {
    const nothing = (): void => undefined
    const errors: Error[] = []
    const clock = manualClock()
    const callbacks: SessionCallbacks<PaxosRequest> = {
      phase: 'opening',
      candidacies: new Map(),
      changePeer: nothing,
      opened: nothing,
      renewed: nothing,
      fails: (__, error) => void errors.push(error),
      closed: nothing,
      stop: () => session.stop(),
      post: nothing,
    }
    const session = new PaxosSession(
      {
        env: { clock, random: seededRandom(1), report: nothing },
        voters: ['a', 'b', 'c'],
        timing: resolveTiming('default'),
        tokenBase: 0n,
        self,
        candidateId: 'x',
        leaseMs,
      },
      callbacks,
    )
    session.up()
    clock.advance(1000)
    expect(errors.map((error) => error.message)).toEqual(
      message === undefined ? [] : [expect.stringContaining(message)],
    )
    session.stop()
  },
)
