import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { afterEach, expect, test, vi } from 'vitest'
import { processesWith } from './process-search.ts'

/** Higher than any pid that Linux assigns. */
const PID = 5_000_000

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

/** Searches a fake /proc. Each path returns its contents in turn, and then repeats the last one. */
function search(proc: Record<string, unknown[]>): readonly number[] {
  const next = (path: unknown) => {
    const contents = proc[String(path)] ?? []
    return (contents.length > 1 ? contents.shift() : contents[0]) as never
  }
  vi.spyOn(fs, 'readdirSync').mockImplementation(next)
  vi.spyOn(fs, 'readFileSync').mockImplementation((path, encoding) =>
    encoding ? next(path) : Buffer.from(next(path)),
  )
  syncBuiltinESMExports()
  return processesWith(['A=1'], 0)
}

function stat({ memory = 4096, code = 1, environment = 0 }): string {
  return `${PID} (a) b) R ${'0 '.repeat(19)}${memory} 0 0 ${code} ${'0 '.repeat(23)}7 ${7 + environment} 0\n`
}

test.each([
  ['is in exec()', '', stat({ code: 0 }), [PID]],
  ['has ended exec() since the read', '', stat({ environment: 4 }), [PID]],
  ['called exec() between two pages', 'x'.repeat(8192), stat({ environment: 9000 }), [PID]],
  ['has no variables', '', stat({}), []],
  ['is dead', '', stat({ memory: 0, code: 0 }), []],
])('rereads an environment only if exec() cut it short: a process that %s', (_, first, status, found) => {
  const files = { [`/proc/${PID}/environ`]: [first, 'A=1\0'], [`/proc/${PID}/stat`]: [status] }
  expect(search({ '/proc': [[PID]], ...files })).toEqual(found)
})

test('gives up on a process that hangs in exec()', () => {
  const files = { [`/proc/${PID}/environ`]: [''], [`/proc/${PID}/stat`]: [stat({ code: 0 })] }
  expect(search({ '/proc': [[PID]], ...files })).toEqual([])
})

test('finds the child of a process that has forked and ended during the search', () => {
  expect(search({ '/proc': [[PID], [PID + 1]], [`/proc/${PID + 1}/environ`]: ['A=1\0'] })).toEqual([PID + 1])
})
