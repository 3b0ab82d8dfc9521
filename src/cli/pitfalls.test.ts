import { expect, it } from 'vitest'
import { pitfallsOf } from './pitfalls.ts'

it.each([
  ['calm', undefined, 3000, [expect.stringContaining('--lease 10s')]],
  ['calm', undefined, 10_000, []],
  ['calm', 'a', 3000, []],
  ['default', undefined, 3000, []],
])('with the timing %s, self %s and a lease of %i ms, warns %j', (preset, self, leaseMs, expected) => {
  const backend = { type: 'raft', peers: { a: 'a:1' }, self, timing: { preset } }
  expect(pitfallsOf(backend as never, leaseMs)).toEqual(expected)
})
