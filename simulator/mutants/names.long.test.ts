/** A planted bug that still uses a renamed function fails every test, and would count as caught without proving anything. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { cloneRoot, plant, readMutants, type Mutant } from './mutant.ts'

const root = cloneRoot()

/** An unknown name, member or import, or the wrong number of arguments. Other type errors may be part of the bug. */
const OUTDATED = /: error TS(2304|2305|2339|2551|2552|2554|2724|18004):/

/** Compiles each bug as a copy beside its source file, so that one run of the compiler checks all of them. */
function outdatedLines(mutants: readonly Mutant[]): string[] {
  // The folder is inside the clone, so that the compiler finds node_modules.
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/planted-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync(join(root, 'src'), folder, { recursive: true })
  const files = mutants.map((mutant) => {
    const copy = mutant.file.replace(/\.ts$/, `.${mutant.name}.ts`)
    writeFileSync(join(folder, copy), plant(mutant, readFileSync(join(folder, mutant.file), 'utf8')))
    return copy
  })
  const config = { extends: join(root, 'tsconfig.base.json'), compilerOptions: { noEmit: true }, files }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config))
  const tsc = join(root, 'node_modules/.bin/tsc')
  const { stdout } = spawnSync(tsc, ['--pretty', 'false'], { cwd: folder, encoding: 'utf8' })
  return stdout.split('\n').filter((line) => OUTDATED.test(line))
}

it('planted bugs use only names that exist, and an outdated one is reported', () => {
  const mutants = readMutants(join(root, 'mutants'))
  const outdated = { ...mutants[0]!, name: 'outdated', replace: `${mutants[0]!.find}renamedLongAgo()\n` }
  expect(outdatedLines([...mutants, outdated])).toEqual([expect.stringMatching(/outdated.*'renamedLongAgo'/)])
})
