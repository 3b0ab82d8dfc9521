import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { RequestQueue } from './request-queue.ts'

const silent = (): Promise<never> => new Promise(() => undefined)

function queue() {
  const clock = manualClock()
  const requests = new RequestQueue(clock, 1000, new AbortController().signal)
  const outcomes: unknown[] = []
  const ask = (request: () => Promise<string>, isRenewal = false): void =>
    void requests.run(request, { isRenewal }).then(
      (answer) => outcomes.push(answer),
      (error: { readonly code: string }) => outcomes.push(error.code),
    )
  return { clock, ask, outcomes }
}

it('fails all waiting requests at the second time-out, and still sends later ones and renewals', async () => {
  const { clock, ask, outcomes } = queue()
  for (let count = 0; count < 20; count++) ask(silent)
  await clock.advanceAsync(1500)
  ask(() => Promise.resolve('read'))
  ask(() => Promise.resolve('renewed'), true)
  await clock.advanceAsync(500)
  expect(outcomes).toEqual([...Array.from({ length: 20 }, () => 'TIMEOUT'), 'renewed', 'read'])
})

it('fails no other request for a single time-out', async () => {
  const { clock, ask, outcomes } = queue()
  ask(() => Promise.reject(Object.assign(new Error('the row is locked'), { code: '55P03' })))
  ask(silent)
  ask(() => Promise.resolve('read'))
  await clock.advanceAsync(1000)
  expect(outcomes).toEqual(['55P03', 'TIMEOUT', 'read'])
})
