import { expect, it } from 'vitest'
import { atMost } from './at-most.ts'

const timeOut = (): Promise<never> =>
  Promise.reject(new Error('no answer', { cause: new DOMException('too late', 'TimeoutError') }))
const answer = (): Promise<string> => Promise.resolve('answer')

it('fails the requests queued for an unresponsive server, but sends later ones', async () => {
  const limited = atMost(1)
  const results = await Promise.allSettled([timeOut, answer, answer].map((each) => limited(undefined, each)))
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected'])
  expect(await limited(undefined, answer)).toBe('answer')
})

it('keeps sending queued requests if one times out while others are answered', async () => {
  const limited = atMost(2)
  const late = (): Promise<never> => answer().then(answer).then(timeOut)
  const requests = [late, ...Array.from({ length: 20 }, () => answer)]
  const results = await Promise.allSettled(requests.map((each) => limited(undefined, each)))
  expect(results.filter(({ status }) => status === 'rejected')).toHaveLength(1)
})
