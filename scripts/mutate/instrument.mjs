// Stryker writes all mutants of a file into one copy of it, each behind a switch. That copy is bundled with the tests,
// so the sources stay untouched, and a new test process has only one file to load.
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'rolldown'

const STRYKER_VERSION = '9.6.1'

/** Stryker gets a folder of its own, because few contributors need it and its dependencies. */
function loadStryker(cache) {
  const folder = join(cache, STRYKER_VERSION)
  const entry = join(folder, 'index.mjs')
  if (!existsSync(entry)) {
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'package.json'), '{}')
    const wanted = `@stryker-mutator/instrumenter@${STRYKER_VERSION}`
    const flags = ['--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund']
    execFileSync('npm', ['install', ...flags, wanted], { stdio: ['ignore', 'ignore', 'inherit'] })
    writeFileSync(entry, "export * from '@stryker-mutator/instrumenter'")
  }
  return import(pathToFileURL(entry).href)
}

/** Returns the instrumented source of each file, and the mutants. A mutant's `key` outlasts edits of other lines. */
export async function instrument(files, cache) {
  const { Instrumenter } = await loadStryker(cache)
  const silent = { debug() {}, info() {}, warn() {}, isDebugEnabled: () => false }
  const contents = new Map(files.map((name) => [name, readFileSync(name, 'utf8')]))
  const result = await new Instrumenter(silent).instrument(
    [...contents].map(([name, content]) => ({ name, content, mutate: true })),
    // A string is either a message, or a member of a union that the compiler checks.
    { plugins: null, ignorers: [], excludedMutations: ['StringLiteral'] },
  )
  const repeats = new Map()
  const describe = ({ id, fileName: file, location: { start, end }, replacement }) => {
    const lines = contents
      .get(file)
      .split('\n')
      .slice(start.line, end.line + 1)
    const original = [...lines.slice(0, -1), lines.at(-1).slice(0, end.column)].join('\n').slice(start.column)
    const text = JSON.stringify([basename(file), lines[0], original, replacement])
    repeats.set(text, (repeats.get(text) ?? 0) + 1)
    const key = text + repeats.get(text)
    return { id, key, file, line: start.line + 1, column: start.column + 1, original, replacement }
  }
  return {
    sources: new Map(result.files.map(({ name, content }) => [name, content])),
    mutants: result.mutants.filter(({ status }) => status !== 'Ignored').map(describe),
  }
}

/** Writes `tests.mjs` into `folder`. It declares a suite for each test file. */
export async function bundleTests(tests, sources, folder) {
  const input = join(folder, 'entry.mjs')
  const suites = tests.map(
    (path) => `describe(${JSON.stringify(basename(path))}, () => import(${JSON.stringify(path)}))`,
  )
  writeFileSync(input, ["import { describe } from 'vitest'", ...suites].join('\n'))
  // Modules find their neighbours from their original location.
  const transform = (code, path) => {
    const meta = { url: pathToFileURL(path).href, filename: path, dirname: dirname(path) }
    return code.replaceAll(/import\.meta\.(url|filename|dirname)/g, (_, name) => JSON.stringify(meta[name]))
  }
  await build({
    input,
    platform: 'node',
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    plugins: [{ name: 'mutants', load: (path) => sources.get(path), transform }],
    treeshake: false,
    logLevel: 'silent',
    output: { file: join(folder, 'tests.mjs'), codeSplitting: false, keepNames: true },
  })
}
