import { expect, test } from 'vitest'
import { leaseMs, overLeaseMs, Acceptors } from '../../../../../test/support/paxos/acceptors.ts'

const longLeaseMs = 600 * leaseMs

/** The answer of 'a' to a candidate, after a crash and the time of a usual lease. */
function answerAfterCrash(stage: Acceptors): string | undefined {
  stage.restart('a')
  stage.now += overLeaseMs
  return stage.prepare('a', 'q', 2 ** 30)?.type
}

/** 'p' uses a long lease and ends. 'q' goes on with a usual one. */
function afterLongLease(): Acceptors {
  const stage = new Acceptors()
  stage.propose('a', 'p', 1, { leaseMs: longLeaseMs })
  stage.ask('a', 'p', { type: 'close' })
  stage.ask('a', 'q', { type: 'keepalive', sequence: 1, leaseMs })
  return stage
}

test('an acceptor that crashes waits for a long lease that may still run', () => {
  const stage = afterLongLease()
  stage.now = longLeaseMs - overLeaseMs
  stage.wake('a')
  expect(answerAfterCrash(stage)).toBe('unsure')
})

test('an acceptor that crashes does not wait for a long lease that is over', () => {
  const stage = afterLongLease()
  stage.now = 1.01 * longLeaseMs
  stage.wake('a')
  expect(answerAfterCrash(stage)).toBe('promise')
})

test('an acceptor keeps the longest running lease when a longer one is over', () => {
  const stage = afterLongLease()
  stage.now = longLeaseMs
  stage.ask('a', 'r', { type: 'keepalive', sequence: 1, leaseMs: 5 * leaseMs })
  stage.now = 1.002 * longLeaseMs
  stage.wake('a')
  expect(answerAfterCrash(stage)).toBe('unsure')
  stage.now += 5 * leaseMs
  expect(stage.prepare('a', 'q', 2 ** 31)?.type).toBe('promise')
})

test('usual leases cause one write', () => {
  const stage = new Acceptors()
  let writes = 0
  for (let sequence = 1; sequence <= 10; sequence += 1) {
    const from = { session: `s${sequence}`, via: 'a', host: null }
    const request = { type: 'keepalive', sequence, leaseMs } as const
    const effects = [
      ...stage.step('a', { type: 'request', from, request }),
      ...stage.step('a', { type: 'request', from, request: { type: 'close' } }),
    ]
    stage.now += 10 * overLeaseMs
    effects.push(...stage.step('a', { type: 'wake' }))
    writes += effects.filter(({ type }) => type === 'persist').length
  }
  expect(writes).toBe(1)
})
