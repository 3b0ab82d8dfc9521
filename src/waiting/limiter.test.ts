import { getEventListeners } from 'node:events'
import { expect, it } from 'vitest'
import { Limiter, type LimiterOptions } from './limiter.ts'

/** A limiter whose only slot is taken until `free()`. */
function busyLimiter() {
  const limiter = new Limiter(1)
  const first = Promise.withResolvers<void>()
  void limiter.run(() => first.promise)
  const started: string[] = []
  const call = (name: string, options?: LimiterOptions) =>
    limiter.run(async () => started.push(name), options)
  return { limiter, started, call, free: first.resolve }
}

it('runs urgent calls first, and the others in order', async () => {
  const { started, call, free } = busyLimiter()
  const calls = [call('a'), call('b'), call('urgent', { isUrgent: true })]
  expect(started).toEqual([])
  free()
  await Promise.all(calls)
  expect(started).toEqual(['urgent', 'a', 'b'])
})

it('skips an aborted call, and leaves no listener behind', async () => {
  const { started, call, free } = busyLimiter()
  const stop = new AbortController()
  const { signal } = new AbortController()
  const aborted = call('aborted', { signal: stop.signal })
  const next = call('next', { signal })
  stop.abort()
  await expect(aborted).rejects.toMatchObject({ code: 'CANCELLED' })
  free()
  await next
  expect(started).toEqual(['next'])
  expect(getEventListeners(signal, 'abort')).toEqual([])
})

it('rejects only the waiting calls that are overdue', async () => {
  const { limiter, started, call, free } = busyLimiter()
  const overdue = call('overdue', { deadlineMs: 10 })
  const patient = call('patient', { deadlineMs: 11 })
  const outage = new Error('outage')
  limiter.rejectWaiting(outage, 10)
  await expect(overdue).rejects.toBe(outage)
  free()
  await patient
  expect(started).toEqual(['patient'])
})
