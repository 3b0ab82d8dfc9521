import { expect, it } from 'vitest'
import { withTlsBackOff } from './tls-back-off.ts'

it.each([
  ['HANDSHAKE_SSL_ERROR', 68],
  ['HANDSHAKE_NO_SSL_SUPPORT', 68],
  ['ECONNREFUSED', 3600],
])('after %s, %i of 3,600 attempts in an hour reach the server', async (code, expected) => {
  let nowMs = 0
  let attempts = 0
  const error = Object.assign(new Error('failed'), { code })
  const fail = (): Promise<never> => {
    attempts++
    return Promise.reject(error)
  }
  const connect = withTlsBackOff(fail, () => nowMs)
  const errors = new Set<unknown>()
  for (; nowMs < 3_600_000; nowMs += 1000) await connect({}).catch((thrown: unknown) => errors.add(thrown))
  expect([attempts, ...errors]).toEqual([expected, error])
})
