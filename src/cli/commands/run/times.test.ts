import { expect, it } from 'vitest'
import { MandateError } from '../../../errors.ts'
import { refusalOfGrant } from './times.ts'

const details = { option: 'sessionMs', value: 90_000, expected: '40000' }
const failure = { during: 'opening a session', error: new MandateError('INVALID_OPTIONS', '', details) }
const refusalOf = (graceMs: number) =>
  refusalOfGrant(failure, { leaseMs: 90_000, graceMs, marginMs: 200 }, { type: 'zookeeper', servers: [] })

it('refuses a grace that does not fit into the session that ZooKeeper grants', () => {
  expect(refusalOf(30_000)?.message).toMatch(/lease of 40s.*maxSessionTimeout.*at most/)
  expect(refusalOf(5000)).toBeUndefined()
})
