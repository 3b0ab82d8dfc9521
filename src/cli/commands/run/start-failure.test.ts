import { expect, it } from 'vitest'
import { startFailure } from './start-failure.ts'

it.each([
  ['EAGAIN', 125],
  ['ENOMEM', 125],
  ['EACCES', 126],
  ['ENOENT', 127],
])('a start that fails with %s ends with %i', (code, exitCode) => {
  expect(startFailure('job', code, `spawn ${code}`)).toMatchObject({ exitCode })
})
