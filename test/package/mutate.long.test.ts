/** Runs the judge of `npm run mutate` on a mutant that was written by hand, so that nothing has to be downloaded. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const root = join(import.meta.dirname, '../..')

/** The test reaches the mutants 1 and 2, and notices only the first. */
const tests = `import { afterEach, expect, it, vi } from 'vitest'
  const stryker = globalThis.__stryker__
  stryker.mutantCoverage = { perTest: {} }
  afterEach(() => vi.useRealTimers())
  it('fakes the timers', () => {
    vi.useFakeTimers()
    stryker.mutantCoverage.perTest[stryker.currentTestId] = { 1: 1, 2: 1 }
    expect(stryker.activeMutant).not.toBe('1')
  })`

it('judges mutants with tests that fake the timers', () => {
  // The folder is inside the clone, so that its tests find Vitest.
  mkdirSync(join(root, '.cache/mutate'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/mutate/test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'tests.mjs'), tests)
  writeFileSync(join(folder, 'open.json'), JSON.stringify([{ id: '1' }, { id: '2' }]))
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'scripts/mutate/vitest.config.mjs']
  spawnSync(process.execPath, args, {
    cwd: root,
    env: { ...process.env, MUTATE_FOLDER: folder },
    timeout: 100_000,
  })
  const journal = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trim().split('\n')
  expect(journal.slice(-2).map((line): unknown => JSON.parse(line))).toEqual([
    { id: '1', verdict: 'killed' },
    { id: '2', verdict: 'survived' },
  ])
})
