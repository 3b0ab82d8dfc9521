import { expect, it } from 'vitest'
import { manualClock } from '../../../testing/manual-clock.ts'
import { freshOrLast, remembering, slowOnesInTurn, type Lookup } from './resolver.ts'

it('a client uses the last address while the DNS server is slow or down, but not for a name that is gone', () => {
  const clock = manualClock()
  const asked: Parameters<Lookup>[1][] = []
  const lookup = freshOrLast(
    clock,
    remembering((_host, done) => asked.push(done)),
  )
  const reported: unknown[] = []
  const ask = (afterMs: number, code: string | null, ...ips: string[]): void => {
    lookup('db', (error, found) => reported.push(error?.code ?? found[0]))
    clock.advance(afterMs)
    asked.shift()?.(code === null ? null : Object.assign(new Error(code), { code }), ips)
  }
  ask(5000, null, '10.0.0.1')
  ask(0, 'EAI_AGAIN')
  ask(5000, null, '10.0.0.2')
  ask(5000, 'EAI_AGAIN')
  ask(0, 'ENOTFOUND')
  ask(5000, 'EAI_AGAIN')
  expect(reported).toEqual(['10.0.0.1', '10.0.0.1', '10.0.0.1', '10.0.0.2', 'ENOTFOUND', 'EAI_AGAIN'])
})

it('names that failed slowly are looked up one after the other, and others at once', async () => {
  const clock = manualClock()
  const running = new Set<string>()
  const lookup = slowOnesInTurn(
    (host, done) => {
      running.add(host)
      clock.setTimer(5000, () => {
        running.delete(host)
        done(new Error('EAI_AGAIN'), [])
      })
    },
    () => clock.monotonicMs(),
  )
  for (const host of ['b', 'c']) lookup(host, () => undefined)
  await clock.advanceAsync(5000)
  for (const host of ['a', 'b', 'c']) lookup(host, () => undefined)
  await clock.advanceAsync(0)
  expect([...running]).toEqual(['a', 'b'])
  await clock.advanceAsync(5000)
  await expect.poll(() => [...running], { timeout: 30_000 }).toEqual(['c'])
})
