import { expect, onTestFinished, test } from 'vitest'
import type { Leadership } from '../../../index.ts'
import { ElectionMetrics } from '../../../observability/election-metrics.ts'
import { Counter, prometheusText } from '../../../observability/prometheus-text.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { ServedCandidate } from './candidate.ts'
import { ElectionView } from './election-view.ts'
import { serveMetrics } from './serve-metrics.ts'

function page() {
  const election = 'billing'
  const clock = manualClock()
  const changed = (): void => undefined
  const candidate = new ServedCandidate({ id: 'a', validForMs: 1000, maxClockDrift: 0.001, clock, changed })
  const counts = new ElectionMetrics({
    election,
    candidateId: 'a',
    leaseMs: 1000,
    nowMs: () => clock.monotonicMs(),
  })
  onTestFinished(() => counts.stop())
  const view = new ElectionView({ election, exclusivity: 'time', metadata: {}, candidate })
  const others = { failures: new Counter(), streams: 0 }
  const lines = (): readonly string[] =>
    prometheusText(serveMetrics({ view, candidate, election: counts, ...others })).split('\n')
  return { candidate, lines }
}

function held(remainingMs: () => number): Leadership {
  const lost = new Promise<never>(() => undefined)
  const leadership = { token: 7n, tokenScope: 's', isValid: () => remainingMs() > 0, remainingMs, lost }
  return leadership as unknown as Leadership
}

const status = (value: number): string => `leader_election_master_status{name="billing"} ${value}`

test('the status is 1 while the candidate leads, and 0 before that and after its deadline', () => {
  const { candidate, lines } = page()
  expect(lines()).toContain(status(0))
  let remainingMs = 500
  void candidate.work(held(() => remainingMs))
  expect(lines()).toContain(status(1))
  expect(lines()).toContain('mandate_token{election="billing"} 7')
  expect(lines()).toContain('mandate_lease_remaining_seconds{election="billing"} 0.5')
  remainingMs = 0
  expect(lines()).toContain(status(0))
  expect(lines().some((line) => line.startsWith('mandate_token{'))).toBe(false)
})

test('the status is 0 as soon as the candidate is asked to stop', () => {
  const { candidate, lines } = page()
  void candidate.work(held(() => 500))
  candidate.stopAnswering()
  expect(lines()).toContain(status(0))
  expect(lines()).toContain('mandate_lease_remaining_seconds{election="billing"} 0')
})
