/**
 * Compares docs/reference/errors.md with the list of codes, the types of their details, the exit codes, and the code that throws
 * them.
 */
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listFiles } from '../../scripts/check-text.mjs'
import { exitCodeOf } from '../../src/cli/terminal/exit-codes.ts'
import { MandateError, mandateErrorCodes } from '../../src/errors.ts'
import type { MandateErrorCode } from '../../src/errors.ts'

const root = resolve(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')

/** The sections of a page: each third-level heading, and everything up to the next one. */
function sectionsOf(page: string): Map<string, string> {
  const [, ...parts] = page.split(/^### /m)
  return new Map(
    parts.map((part) => {
      const end = part.indexOf('\n')
      return [part.slice(0, end).trim(), part.slice(end + 1)]
    }),
  )
}

/** The members of each code's details as the type has them: `option`, `value?`. */
function detailsOf(source: string): Map<string, readonly string[]> {
  const lines = source.matchAll(/^ {2}([A-Z_]+): \{(.*|[^]*?\n {2})\}$/gm)
  return new Map(
    [...lines].map(([, code = '', body = '']) => [
      code,
      // Only the members of the outer object. Those of a nested one are inside braces.
      [...body.replaceAll(/\{[^{}]*\}/g, '').matchAll(/readonly (\w+\??):/g)].map(([, name = '']) => name),
    ]),
  )
}

/** The codes of all errors that the product creates. The test kit is left out, because it creates errors for others. */
function thrownCodes(): Set<string> {
  const thrown = new Set<string>()
  for (const path of listFiles(root, 'src')) {
    if (!path.endsWith('.ts') || path.endsWith('.test.ts') || /\/testing\//.test(path)) continue
    for (const [, code = ''] of read(path).matchAll(/new MandateError\(\s*'([A-Z_]+)'/g)) thrown.add(code)
  }
  return thrown
}

const sections = sectionsOf(read('docs/reference/errors.md').split('\n## Kinds\n')[0] ?? '')
const details = detailsOf(read('src/errors.ts'))
const thrown = thrownCodes()

describe('docs/reference/errors.md', () => {
  it('has one section for each code, in the order of the list, and no other', () => {
    expect([...sections.keys()]).toEqual([...mandateErrorCodes])
  })

  it.each(mandateErrorCodes)('names the details of %s as their type does', (code) => {
    const line = / Details: (.*)$/m.exec(sections.get(code) ?? '')?.[1] ?? ''
    expect([...line.matchAll(/`([^`]+)`/g)].map(([, name]) => name)).toEqual(details.get(code))
    expect(details.get(code)?.length).toBeGreaterThan(0)
  })

  it.each(mandateErrorCodes)('gives the exit code of %s', (code: MandateErrorCode) => {
    const line = /^Exit code (\d+)\./m.exec(sections.get(code) ?? '')?.[1]
    expect(Number(line)).toBe(exitCodeOf(new MandateError(code, 'any', {})))
  })

  it.each(mandateErrorCodes)('has no code without an error in the source: %s', (code) => {
    expect(thrown).toContain(code)
  })
})

describe('the parser of this test', () => {
  it('finds sections, members and thrown errors', () => {
    expect([...sectionsOf('# P\n### A\none\n### B\ntwo\n')]).toEqual([
      ['A', 'one\n'],
      ['B', 'two\n'],
    ])
    const nested = '  X: { readonly a?: readonly { readonly b: string }[]; readonly c: number }'
    expect(detailsOf(nested).get('X')).toEqual(['a?', 'c'])
    expect(thrown.size).toBeGreaterThan(10)
  })
})
