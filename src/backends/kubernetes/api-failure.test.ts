import { expect, it } from 'vitest'
import { failureOf } from './api-failure.ts'

it.each([
  ['leases.coordination.k8s.io "e" not found', { kind: 'leases' }, true],
  ['the server could not find the requested resource', {}, false],
])('tells a missing object from a wrong path: %s', (message, details, isAbsent) => {
  expect(failureOf(404, {}, JSON.stringify({ kind: 'Status', message, details })).isAbsent).toBe(isAbsent)
})
