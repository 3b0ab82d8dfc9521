import { expect, test } from 'vitest'
import { runClassicSeed } from './run-classic.ts'

const seeds = Array.from({ length: 60 }, (_, at) => String(at + 1))

test('with loss, cuts, crashes and false evidence every claim is evaluated and holds', () => {
  const checked = new Map<string, number>()
  let elections = 0
  for (const seed of seeds) {
    const faults = [Number(seed) % 2 === 0 ? 'storm' : 'all'] as const
    const run = runClassicSeed(seed, { faults, simulatedMs: 20_000, peers: [2, 5] })
    expect(run.violations.map(({ invariant, message }) => `seed ${seed}: ${invariant}: ${message}`)).toEqual(
      [],
    )
    elections += run.elections
    for (const [claim, times] of Object.entries(run.checked))
      checked.set(claim, (checked.get(claim) ?? 0) + times)
  }
  expect(elections).toBeGreaterThan(seeds.length)
  expect([...checked].filter(([, times]) => times === 0)).toEqual([])
})

test('the same seed gives the same run', () => {
  const [one, again, other] = ['7', '7', '8'].map((seed) => runClassicSeed(seed, { simulatedMs: 10_000 }))
  expect(again?.traceHash).toBe(one?.traceHash)
  expect(other?.traceHash).not.toBe(one?.traceHash)
})

test('two peers that each follow the other learn that neither leads, after both announcements were lost', () => {
  const { violations } = runClassicSeed('9233', { faults: ['all'], simulatedMs: 30_000, peers: [2, 7] })
  expect(violations.map(({ message }) => message)).toEqual([])
})

// With a rounding error, a core that compares differences would see a due time as one in the future.
test('no peer requests a timer for a past instant again and again', () => {
  const { violations } = runClassicSeed('1754', { faults: ['storm'], simulatedMs: 30_000, peers: [3, 7] })
  expect(violations).toEqual([])
})
