import { expect, it } from 'vitest'
import { refusalOf as invalid } from '../../../../test/support/refusal.ts'
import type { BackendDescription } from '../../../url/description.ts'
import { MandateError } from '../../../errors.ts'
import { checkTimes, refusalOfGrant } from './times.ts'

const details = { option: 'sessionMs', value: 90_000, expected: '40000' }
const failure = { during: 'opening a session', error: new MandateError('INVALID_OPTIONS', '', details) }
const refusalOf = (graceMs: number) =>
  refusalOfGrant(failure, { leaseMs: 90_000, graceMs, marginMs: 200 }, { type: 'zookeeper', servers: [] })

it('refuses a grace period that does not fit into the session that ZooKeeper grants', () => {
  expect(refusalOf(30_000)?.message).toMatch(/lease of 40s.*maxSessionTimeout.*at most/)
  expect(refusalOf(5000)).toBeUndefined()
})

const timesOf = (description: BackendDescription, graceMs: number, leaseMs?: number) =>
  checkTimes(
    { grace: { value: graceMs, source: 'flag --grace' }, lease: { value: leaseMs, source: 'default' } },
    description,
  )
const postgres = { type: 'postgres', url: 'postgres://127.0.0.1/app' } as const

it('derives a longer lease only if the grace period needs it', () => {
  expect(timesOf(postgres, 5000).leaseMs).toBe(10_000)
  expect(timesOf(postgres, 30_000).leaseMs).toBe(60_000)
})

it.each<BackendDescription>([{ type: 'memory' }, { type: 'kubernetes' }, { type: 'zookeeper', servers: [] }])(
  'finds a lease for a long grace period on $type',
  (description) => {
    const { leaseMs } = timesOf(description, 600_000)
    expect(timesOf(description, 601_000, leaseMs).isLeaseDerived).toBe(false)
  },
)

it('never overrides a lease from a flag or the URL', () => {
  expect(() => timesOf(postgres, 30_000, 10_000)).toThrow(invalid('grace'))
  expect(() => timesOf({ ...postgres, leaseMs: 10_000 }, 30_000)).toThrow(invalid('grace'))
})

it('says that a deploy does not need a grace period that is too long', () => {
  expect(() => timesOf(postgres, 30_000, 10_000)).toThrow('a planned stop waits')
  expect(refusalOf(30_000)?.message).toContain('a planned stop waits')
})
