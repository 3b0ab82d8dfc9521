/**
 * Planted bugs. Each file in `mutants/` changes one source file, as a diff without line numbers. It names the claim
 * that it breaks, the source from which the bug is known, and the test file that fails. A process with the path of such
 * a file in `MANDATE_PLANTED_BUG` runs with the bug.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { MandateError } from '../../src/errors.ts'

export interface Mutant {
  /** The name of its file. */
  readonly name: string
  /** The sentence that the bug makes false. */
  readonly claim: string
  readonly source: string
  /** The path in the repository. Null: only seeds of the simulator detect the bug. */
  readonly test: string | null
  /** A part of the name of the test that fails. It is tried first, which saves minutes in a slow file. */
  readonly case?: string | undefined
  /** Relative to `src/`. */
  readonly file: string
  /** Whole lines that occur exactly once in the file. */
  readonly find: string
  readonly replace: string
}

const FORMAT =
  /^claim: (?<claim>.+)\nsource: (?<source>.+)\n(?:test: (?<test>.+)\n)?(?:case: (?<case>.+)\n)?\n--- src\/(?<file>.+)\n(?<lines>(?:(?:[ +-].*)?\n)+)$/

/** The folder of `package.json`. @throws UNSUPPORTED outside of a clone that was built */
export function cloneRoot(folder = import.meta.dirname): string {
  let root = folder
  while (!existsSync(join(root, 'package.json')) && root !== dirname(root)) root = dirname(root)
  if (['mutants', 'dist', 'node_modules/vitest'].every((path) => existsSync(join(root, path)))) return root
  throw new MandateError(
    'UNSUPPORTED',
    `Planted bugs need a clone of the repository with its development tools, which ${root} is not. Clone it, run npm ci, and try there.`,
    { feature: 'simulate --mutants' },
  )
}

export function readMutants(folder: string): Mutant[] {
  return readdirSync(folder)
    .toSorted()
    .map((file) => readMutant(join(folder, file)))
}

/** @throws INVALID_OPTIONS for a file in another format */
export function readMutant(path: string): Mutant {
  const name = basename(path, '.diff')
  const {
    claim = '',
    source = '',
    test = null,
    case: testCase,
    file = '',
    lines = '',
  } = FORMAT.exec(readFileSync(path, 'utf8'))?.groups ?? {}
  const textOf = (removed: '+' | '-'): string =>
    lines.replaceAll(/^(.?)(.*\n)/gm, (_, sign, text) => (sign === removed ? '' : text))
  const mutant = { name, claim, source, test, case: testCase, file, find: textOf('+'), replace: textOf('-') }
  if (claim === '') throw misfit(mutant, 'it is not in the format of the others')
  return mutant
}

/** The arguments with which Node.js loads modules of `dist/` with the bug, if there is one. `path`: its file. */
export function withBug(
  root: string,
  path?: string,
): { readonly args: readonly string[]; readonly env: NodeJS.ProcessEnv } {
  if (path === undefined) return { args: [], env: process.env }
  const loader = JSON.stringify(pathToFileURL(join(root, 'dist/simulator/mutants/loader.js')))
  const register = `import { register } from 'node:module'; register(${loader})`
  const args = ['--import', `data:text/javascript,${encodeURIComponent(register)}`]
  return { args, env: { ...process.env, MANDATE_PLANTED_BUG: path } }
}

/** Returns `code` with the bug. @throws INVALID_OPTIONS if the lines to change don't occur exactly once */
export function plant(mutant: Mutant, code: string): string {
  const [text, find] = [`\n${code}`, `\n${mutant.find}`]
  const at = text.indexOf(find)
  if (at < 0) throw misfit(mutant, 'its lines are not in the code')
  if (at !== text.lastIndexOf(find)) throw misfit(mutant, 'its lines occur more than once')
  return code.slice(0, at) + mutant.replace + code.slice(at + mutant.find.length)
}

function misfit({ name, file }: Mutant, problem: string): MandateError<'INVALID_OPTIONS'> {
  return new MandateError(
    'INVALID_OPTIONS',
    `The planted bug mutants/${name}.diff does not fit src/${file}: ${problem}. Bring it up to date with the code.`,
    { option: `mutants/${name}.diff`, value: file, expected: 'lines that occur exactly once in the file' },
  )
}
