import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, test } from 'vitest'

const root = resolve(import.meta.dirname, '../..')

test('an uncaught error of the built package shows a line of code that can be read, not a whole minified file', () => {
  const script = `import { createElection } from 'mandate'; createElection({ name: 'billing' })`
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
    cwd: root,
    encoding: 'utf8',
  })
  expect(stderr).toContain('INVALID_OPTION')
  expect(Math.max(...stderr.split('\n').map((line) => line.length))).toBeLessThan(300)
})

test.each(['.js', '.cjs'])(
  'the %s build keeps the names of the source and loads only its own format',
  (extension) => {
    const folder = join(root, 'lib/chunks')
    const files = readdirSync(folder).filter((file) => file.endsWith(extension))
    const code = files.map((file) => readFileSync(join(folder, file), 'utf8')).join('\n')
    expect(code.match(/^function isMandateError\b.*/m)?.[0]).toBe('function isMandateError(error, code) {')
    const loaded = code.matchAll(/(?:from |require\()"\.[^"]+(\.c?js)"/g)
    expect(new Set([...loaded].map((match) => match[1]))).toEqual(new Set([extension]))
  },
)
