/** The programs of a release's manual and its examples, against the checkout. */
import { execFile } from 'node:child_process'
import { cpSync, globSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeSnippetProject } from '../../scripts/snippets.mjs'
import { checkout, type Build } from './releases.ts'

const EXPERIMENTAL =
  /\b(defineStore|defineBackend|StoreDriver|SessionDriver|testBackend|backendConformance)\b/

export interface Result {
  readonly ok: boolean
  readonly output: string
}

/** Compiles the `ts` blocks of the manual, and the examples that are written in TypeScript. */
export async function compilePrograms(release: Build): Promise<Result & { readonly count: number }> {
  const project = join(checkout.folder, '.cache/upgrade', release.name, 'manual')
  writeSnippetProject(checkout.folder, project, release.folder)
  // Nest's example needs other settings, so its test compiles it.
  for (const path of globSync('examples/*/*.ts', { cwd: release.folder, exclude: ['examples/nestjs'] }))
    cpSync(join(release.folder, path), join(project, path))
  const programs = globSync(join(project, '**/*.ts'))
  const experimental = programs.filter((path) => EXPERIMENTAL.test(readFileSync(path, 'utf8')))
  for (const path of experimental) rmSync(path)
  return { ...(await run(project, 'typescript/bin/tsc')), count: programs.length - experimental.length }
}

/**
 * Runs the release's own tests of the examples that need no server. The copy has no package.json and lies inside the
 * checkout, so that is where the examples find `mandate`.
 */
export function testExamples(release: Build): Promise<Result> {
  const copy = join(checkout.folder, '.cache/upgrade', release.name, 'examples')
  rmSync(copy, { recursive: true, force: true })
  for (const path of ['examples', 'test/examples', 'tsconfig.base.json'])
    cpSync(join(release.folder, path), join(copy, path), { recursive: true })
  symlinkSync(join(checkout.folder, 'node_modules'), join(copy, 'node_modules'))
  const test = { include: ['test/examples/examples.long.test.ts'], testTimeout: 120_000 }
  writeFileSync(join(copy, 'vitest.config.mjs'), `export default ${JSON.stringify({ test })}\n`)
  return run(copy, 'vitest/vitest.mjs', 'run')
}

function run(cwd: string, tool: string, ...args: string[]): Promise<Result> {
  const program = join(checkout.folder, 'node_modules', tool)
  const env = { PATH: process.env['PATH'], NO_COLOR: '1' }
  return new Promise((resolve) => {
    execFile(process.execPath, [program, ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve({ ok: error === null, output: stdout + stderr }),
    )
  })
}
