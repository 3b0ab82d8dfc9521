import { expect, it } from 'vitest'
import { ApiFailure } from './api-failure.ts'
import { lockFormats } from './lock-format.ts'
import { asMandateError } from './refusals.ts'

const target = { server: 'https://127.0.0.1', namespace: 'jobs', lease: 'billing', format: lockFormats.lease }

it.each([
  [403, 'namespace jobs because it is being terminated', 'FORBIDDEN', 'policy'],
  [403, 'exceeded quota: small', 'FORBIDDEN', 'policy'],
  [403, 'admission webhook "names" denied the request', 'FORBIDDEN', 'policy'],
  [403, 'User "app" cannot get resource "leases"', 'FORBIDDEN', 'election-permissions'],
  [401, 'Unauthorized', 'UNAUTHORIZED', 'credentials'],
  [0, 'certificate is not yet valid', 'BACKEND_UNAVAILABLE', 'certificate-not-yet-valid'],
])('translates %d "%s" to %s, %s', (status, message, code, kind) => {
  expect(asMandateError(new ApiFailure(status, message), 'get', target)).toMatchObject({ code, kind })
})

it.each([
  ['update', /\. Add 'billing' to resourceNames/],
  ['create', /\. Give the Role .* a separate rule for create, without resourceNames/],
])('names the rule that a refused %s needs', (verb, advice) => {
  const failure = new ApiFailure(403, `User "app" cannot ${verb} resource "leases"`)
  expect(String(asMandateError(failure, verb, target))).toMatch(advice)
})
