import { expect, it } from 'vitest'
import { lockElectionName } from '../../../lock-contract/stored-names.ts'
import { apply, createRegistry, TOO_MANY_LOCKS } from '../../protocols/registry/registry.ts'
import type { Command, SessionRequest } from '../../protocols/registry/types.ts'
import { Arbiter } from './arbiter.ts'

/** An arbiter whose registry has room for this many elections, and whose proposals are applied at once. */
function arbiterWithRoomFor(elections: number) {
  const registry = createRegistry({ tokenBase: 0n, limits: { elections } })
  const results: string[] = []
  let index = 0
  const propose = (commands: readonly Command[]): void => {
    for (const data of commands) {
      arbiter.appended([{ term: 1, index: ++index, data }])
      for (const event of apply(registry, index, data))
        if (event.type === 'batch-applied')
          results.push(
            ...event.results.map((result) => (result.is === 'refused' ? result.message : result.is)),
          )
    }
  }
  const nothing = (): void => undefined
  const members = { configuration: { term: 0, index: 0, voters: ['a'] }, changedMs: undefined }
  const arbiter = new Arbiter(
    { members, bounds: { maxClockDrift: 0, tickMs: 0 }, heartbeatMs: 100 },
    {
      lastHeardMs: () => 0,
      isDead: () => false,
      refusal: () => null,
      propose,
      askForWithdrawal: nothing,
      turnAway: nothing,
    },
    { registry, appliedIndex: 0, entries: [], now: 0 },
  )
  /** Returns the result of the request, or the message of its refusal. */
  const send = (session: string, request: SessionRequest): string | undefined => {
    if (!registry.sessions.has(session))
      propose([{ type: 'open', session, id: session, leaseMs: 1000, host: null }])
    const number = registry.sessions.get(session)!.number + 1
    arbiter.received('a', { type: 'batch', session, number, requests: [request] }, 0)
    return results.pop()
  }
  const campaign = (session: string, election: string) =>
    send(session, { type: 'campaign', election, exclusivity: 'time', priority: 0, metadata: {} })
  return { send, campaign }
}

const lock = (name: string): string => lockElectionName('shop', name)

it('refuses further locks when half of the registry is taken, and leaves the rest to elections', () => {
  const { campaign } = arbiterWithRoomFor(4)
  expect(['x', 'y', 'z'].map((name) => campaign('s', lock(name)))).toEqual([
    'queued',
    'queued',
    TOO_MANY_LOCKS,
  ])
  expect(['billing', 'mail'].map((name) => campaign('s', name))).toEqual(['queued', 'queued'])
})

it('then still queues a waiter for a known lock, and accepts a new lock after a release', () => {
  const { send, campaign } = arbiterWithRoomFor(4)
  for (const name of ['x', 'y']) campaign('s', lock(name))
  expect(campaign('rival', lock('x'))).toBe('queued')
  send('s', { type: 'leave', election: lock('y') })
  expect(campaign('rival', lock('z'))).toBe('queued')
})
