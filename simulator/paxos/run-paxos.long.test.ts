/** Runs seeds with the bare Paxos cores. There is no violation, much activity, and the same run for the same seed. */
import { expect, it } from 'vitest'
import { runPaxosSeed } from './run-paxos.ts'

it('finds no violation in its first seeds, which evaluate all claims', () => {
  const checked: Record<string, number> = {}
  const injected = new Set<string>()
  let elections = 0
  for (let seed = 1; seed <= 16; seed += 1) {
    const run = runPaxosSeed(String(seed), { simulatedMs: 25_000, peers: [3, 5] })
    expect({ seed, violations: run.violations }).toEqual({ seed, violations: [] })
    elections += run.elections
    for (const fault of Object.keys(run.injected)) injected.add(fault)
    for (const [claim, times] of Object.entries(run.checked)) checked[claim] = (checked[claim] ?? 0) + times
  }
  expect(elections).toBeGreaterThan(200)
  expect(Object.entries(checked).filter(([, times]) => times === 0)).toEqual([])
  for (const fault of ['crash', 'cut', 'pause', 'late', 'false evidence']) expect(injected).toContain(fault)
}, 120_000)

it('does not count an acceptance that a slow disk delayed beyond its lease', () => {
  const run = runPaxosSeed('4', { simulatedMs: 60_000, peers: [3, 5], faults: ['storm'] })
  expect(run.violations).toEqual([])
  expect(run.checked['longest-lease-on-disk']).toBeGreaterThan(1000)
})

it('lets a paused winner in token mode learn of its win after its successor', () => {
  const run = runPaxosSeed('99', { simulatedMs: 120_000, peers: [3, 5], faults: ['storm'] })
  expect(run.violations).toEqual([])
  expect(run.checked['token-monotone']).toBe(run.elections)
})

it('gives the same run for the same seed', () => {
  const options = { simulatedMs: 10_000, peers: [3, 5] } as const
  expect(runPaxosSeed('7', options).traceHash).toBe(runPaxosSeed('7', options).traceHash)
})
