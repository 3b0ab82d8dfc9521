import { expect, it } from 'vitest'
import { SharedLogin } from './shared-login.ts'

it('logs in once if several calls with the same token were refused', async () => {
  let logins = 0
  const login = new SharedLogin(() => Promise.resolve(`token ${++logins}`))
  const first = await Promise.all([login.token(), login.token()])
  expect(first).toEqual(['token 1', 'token 1'])
  login.refused('token 1')
  const second = login.token()
  // A call with the old token was still in flight. Its refusal must not discard the new token.
  login.refused('token 1')
  expect(await second).toBe('token 2')
  login.refused('token 1')
  expect(await login.token()).toBe('token 2')
})

it('logs in again after a failed login, and if no token was needed before', async () => {
  const answers = [
    () => Promise.reject(new Error('busy')),
    () => Promise.resolve(undefined),
    () => Promise.resolve('t'),
  ]
  const login = new SharedLogin(() => answers.shift()!())
  await expect(login.token()).rejects.toThrow('busy')
  expect(await login.token()).toBeUndefined()
  login.refused(undefined)
  expect(await login.token()).toBe('t')
})
