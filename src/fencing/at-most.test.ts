import { expect, it } from 'vitest'
import { atMost } from './at-most.ts'

const timeOut = (): Promise<never> =>
  Promise.reject(new Error('no answer', { cause: new DOMException('too late', 'TimeoutError') }))
const answer = (): Promise<string> => Promise.resolve('answer')

it('fails the requests queued for an unresponsive server, but sends later ones', async () => {
  const inTurn = atMost(1)
  const results = await Promise.allSettled([timeOut, answer, answer].map((each) => inTurn(undefined, each)))
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected'])
  expect(await inTurn(undefined, answer)).toBe('answer')
})

it('keeps sending queued requests if one times out while others are answered', async () => {
  const inTurn = atMost(2)
  const late = (): Promise<never> => answer().then(answer).then(timeOut)
  const requests = [late, ...Array.from({ length: 20 }, () => answer)]
  const results = await Promise.allSettled(requests.map((each) => inTurn(undefined, each)))
  expect(results.filter(({ status }) => status === 'rejected')).toHaveLength(1)
})
