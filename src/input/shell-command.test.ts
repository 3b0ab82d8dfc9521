import { expect, test } from 'vitest'
import { mandateCommand, withFlags } from './shell-command.ts'

test('words that a shell would change are quoted', () => {
  expect(
    withFlags(mandateCommand('job show', ['shop', "Tom's -- $report"]), [
      '--backend',
      'redis://db?prefix=a&tls',
    ]),
  ).toBe(String.raw`mandate job show shop 'Tom'\''s -- $report' --backend 'redis://db?prefix=a&tls'`)
})

test('flags come before the guard of an operand with a leading dash', () => {
  expect(withFlags(mandateCommand('job show', ['shop', '-x']), ['--config', 'a.yaml'])).toBe(
    'mandate job show --config a.yaml -- shop -x',
  )
})
