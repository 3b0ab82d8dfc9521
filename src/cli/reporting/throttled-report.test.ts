import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { MandateError } from '../../errors.ts'
import { reportSparingly } from './throttled-report.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('a failure is repeated after a minute, and the return of the store is the last line', async () => {
  const reported: string[] = []
  let isUp = false
  const report = reportSparingly(
    (text) => void reported.push(text),
    async () => (isUp ? 'vacant' : 'none'),
  )
  const failure = { during: 'renewal', error: new MandateError('BACKEND_UNAVAILABLE', 'no answer', {}) }
  for (let second = 0; second < 62; second++) {
    report(failure)
    await vi.advanceTimersByTimeAsync(1000)
  }
  expect(reported).toEqual([
    'renewal: no answer',
    'renewal (the last of 59 more within a minute): no answer',
    'renewal: no answer',
  ])
  isUp = true
  await vi.advanceTimersByTimeAsync(5000)
  expect(reported.slice(3)).toEqual(['the backend answers again'])
  isUp = false
  report(failure)
  expect(reported.slice(4)).toEqual(['renewal: no answer'])
})

it('reports no recovery while a store answers reads and refuses writes', async () => {
  const reported: string[] = []
  const report = reportSparingly(
    (text) => void reported.push(text),
    async () => 'led',
  )
  const failure = { during: 'campaign', error: new MandateError('BACKEND_UNAVAILABLE', 'NOREPLICAS', {}) }
  for (let second = 0; second < 50; second += 2) {
    report(failure)
    await vi.advanceTimersByTimeAsync(2000)
  }
  expect(reported).toEqual(['campaign: NOREPLICAS'])
  await vi.advanceTimersByTimeAsync(30_000)
  expect(reported.slice(1)).toEqual([
    'campaign (the last of 24 more within a minute): NOREPLICAS',
    'the backend answers again',
  ])
})

it('reports no recovery after one refused write while no candidate can win', async () => {
  const reported: string[] = []
  let isLed = false
  const report = reportSparingly(
    (text) => void reported.push(text),
    async () => (isLed ? 'led' : 'vacant'),
  )
  report({ during: 'campaign', error: new MandateError('BACKEND_UNAVAILABLE', 'no space', {}) })
  await vi.advanceTimersByTimeAsync(120_000)
  expect(reported).toEqual(['campaign: no space'])
  isLed = true
  await vi.advanceTimersByTimeAsync(1000)
  expect(reported.slice(1)).toEqual(['the backend answers again'])
})
