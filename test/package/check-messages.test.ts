import { expect, it } from 'vitest'
import { checkMessages } from '../../scripts/check-messages.mjs'

it.each([
  "error.message.includes('denied')",
  "link?.problem?.startsWith('no answer')",
  '/timeout/.test(messageOf(error))',
  "/timeout/.exec(textOfError(error) ?? '')",
  "String(error).includes('NOPERM')",
  "failure?.during === 'opening a session'",
  'result.message !== SOME_TEXT',
])('allows %s only in a translator', (code) => {
  expect(checkMessages('src/cli/a.ts', `\n${code}`)).toEqual([expect.stringContaining('src/cli/a.ts:2:')])
  expect(checkMessages('src/backends/new-store/failures.ts', code)).toEqual([])
})

it.each([
  "error.kind === 'read-only'",
  "reason === 'expired'",
  '/^28/.test(error.code)',
  "// message.includes('denied')",
])('allows %s anywhere', (code) => {
  expect(checkMessages('src/cli/a.ts', code)).toEqual([])
})
