// `npm run mutate -- FILE...`: changes each condition and operator of these files in turn, and lists the changes that
// the quick tests of their folders do not notice. `--survivors` skips what an earlier run has killed, and `--tests FILE`
// adds a test file from elsewhere.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { bundleTests, instrument } from './mutate/instrument.mjs'
import { readJournal } from './mutate/journal.mjs'

const root = join(import.meta.dirname, '..')
const cache = join(root, '.cache/mutate')
const USAGE = 'Usage: npm run mutate -- [--survivors] [--tests FILE]... FILE...'

function refuse(message) {
  console.error(`${message}\n${USAGE}`)
  process.exit(2)
}

function readArguments() {
  const options = { survivors: { type: 'boolean' }, tests: { type: 'string', multiple: true, default: [] } }
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return refuse(error.message)
  }
}

function sourceFile(name) {
  const path = resolve(process.env['INIT_CWD'] ?? '', name)
  if (!path.startsWith(root) || !path.endsWith('.ts') || !existsSync(path))
    refuse(`${name} is not a TypeScript file of this project.`)
  return path
}

const quickTestsIn = (folder) =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.test.ts') && !name.endsWith('.long.test.ts'))
    .map((name) => join(folder, name))

/** Where a file's killed mutants are remembered for `--survivors`. */
const recordOf = (file) => join(cache, 'killed', `${relative(root, file)}.json`)
const killedEarlier = (file) =>
  existsSync(recordOf(file)) ? JSON.parse(readFileSync(recordOf(file), 'utf8')) : []

/** Starts Vitest until each mutant has a verdict. A mutant can end the process, or leave it unfit for the next one. */
function judge(mutants, folder) {
  const vitest = join(root, 'node_modules/vitest/vitest.mjs')
  const config = join(import.meta.dirname, 'mutate/vitest.config.mjs')
  for (;;) {
    const { verdicts, entries } = readJournal(folder)
    const open = mutants.filter(({ id }) => !verdicts.has(id))
    if (open.length === 0) return
    writeFileSync(join(folder, 'open.json'), JSON.stringify(open))
    const { stdout, stderr, signal } = spawnSync(process.execPath, [vitest, 'run', '--config', config], {
      env: { ...process.env, MUTATE_FOLDER: folder },
      encoding: 'utf8',
      maxBuffer: Infinity,
    })
    if (signal !== null || readJournal(folder).entries === entries)
      throw new Error(`Vitest failed:\n${stdout}${stderr}`)
  }
}

function report(file, mutants, verdicts) {
  const having = (...wanted) => mutants.filter(({ id }) => wanted.includes(verdicts.get(id) ?? 'killed'))
  const killed = having('killed', 'hung')
  const left = having('survived', 'uncovered')
  const total = killed.length + left.length
  const percent = total === 0 ? 100 : Math.floor((100 * killed.length) / total)
  const counts = ['hung', 'survived', 'uncovered', 'static'].map(
    (verdict) => `${having(verdict).length} ${verdict}`,
  )
  console.log(
    `\n${relative(root, file)}: ${killed.length} of ${total} killed, ${percent}% (${counts.join(', ')})`,
  )
  const short = (code) => code.replaceAll(/\s+/g, ' ').replace(/^(.{99}).{2,}/, '$1…')
  for (const { id, line, column, original, replacement } of left.toSorted((a, b) => a.line - b.line)) {
    const note = verdicts.get(id) === 'uncovered' ? '  (uncovered)' : ''
    console.log(`  ${`${line}:${column}`.padEnd(7)} ${short(original)}  →  ${short(replacement)}${note}`)
  }
  mkdirSync(dirname(recordOf(file)), { recursive: true })
  writeFileSync(recordOf(file), JSON.stringify(killed.map(({ key }) => key)))
}

const { values, positionals } = readArguments()
if (positionals.length === 0) refuse('Name the source files to mutate.')
const files = [...new Set(positionals.map(sourceFile))]
const tests = [...new Set([...files.map(dirname).flatMap(quickTestsIn), ...values.tests.map(sourceFile)])]
if (tests.length === 0) refuse('There are no quick tests beside these files, so name some with --tests.')

const { sources, mutants } = await instrument(files, join(cache, 'stryker'))
const folder = mkdtempSync(join(cache, 'run-'))
try {
  await bundleTests(tests, sources, folder)
  for (const file of files) {
    const own = mutants.filter((mutant) => mutant.file === file)
    const skipped = new Set(values.survivors ? killedEarlier(file) : [])
    judge(
      own.filter(({ key }) => !skipped.has(key)),
      folder,
    )
    report(file, own, readJournal(folder).verdicts)
  }
  const unused = readJournal(folder).baseline?.filter(({ leftOut }) => leftOut !== undefined) ?? []
  if (unused.length > 0) console.log('\nThese tests were left out:')
  for (const { name, leftOut } of unused) console.log(`  ${name} (${leftOut})`)
  console.log(`\nTook ${Math.round(process.uptime())} s.`)
} finally {
  rmSync(folder, { recursive: true })
}
