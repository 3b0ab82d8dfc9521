// The only test that Vitest runs for `npm run mutate`. It switches on one mutant after the other, and runs the tests
// that reach it until one fails. The modules stay loaded, so most mutants take milliseconds.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { it, TestRunner } from 'vitest'
import { readJournal, record } from './journal.mjs'
import { runTest } from './run-test.mjs'

/** A survivor has to pass every test that reaches it, so a few simulations would take most of the time. */
const SLOW_TEST_CPU_MS = 300

const folder = process.env['MUTATE_FOLDER']
const stryker = (globalThis.__stryker__ ??= {})
await import(join(folder, 'tests.mjs'))

/** A module's constants are computed once, before any mutant is on, so their mutants cannot be judged. */
let reachedOnLoad

const testsIn = (task) => (task.type === 'test' ? [task] : task.tasks.flatMap(testsIn))

/** Runs a test without a mutant, to see what it costs and how often it reaches each mutant. */
async function measure(test, index) {
  const name = test.fullTestName
  const limits = { cpuMs: 120_000, idleTicks: 3000 }
  stryker.currentTestId = name + index
  let usage = await runTest(test, limits)
  const hits = stryker.mutantCoverage?.perTest[stryker.currentTestId]
  if (hits === undefined) return { hits: {} }
  // The first run includes the compiler's work.
  if (usage.outcome === 'passed' && usage.cpuMs < 5 * SLOW_TEST_CPU_MS) usage = await runTest(test, limits)
  if (usage.outcome !== 'passed')
    return { name, hits: {}, leftOut: 'fails without a mutant, or when repeated' }
  if (usage.cpuMs > SLOW_TEST_CPU_MS) return { name, hits: {}, leftOut: 'slow' }
  return { ...usage, index, hits }
}

function runWith(id, tests, { index, hits, cpuMs, idleTicks }) {
  // Beyond the limit, the mutant throws. That ends most endless loops without the cost of a new process.
  Object.assign(stryker, { activeMutant: id, hitCount: 0, hitLimit: 1000 + 100 * (hits[id] ?? 0) })
  return runTest(tests[index], { cpuMs: 1500 + 10 * cpuMs, idleTicks: 15 + 3 * idleTicks })
}

/** Returns the verdict, or nothing if this process can no longer be trusted. */
async function judge({ id, line }, tests, baseline, isFresh) {
  const reaching = baseline.filter(({ hits }) => id in hits)
  if (reaching.length === 0) return reachedOnLoad.has(id) ? 'static' : 'uncovered'
  // A test that has just killed a neighbour is likely to kill this mutant too.
  const rank = ({ lastKillLine, cpuMs, idleTicks }) =>
    Math.abs(lastKillLine - line) <= 2 ? 0 : cpuMs + 10 * idleTicks
  for (const test of reaching.toSorted((a, b) => rank(a) - rank(b))) {
    const { outcome } = await runWith(id, tests, test)
    if (outcome === 'passed') continue
    // A kill counts if the test passes without the mutant, and fails again with it.
    if ((await runWith(undefined, tests, test)).outcome !== 'passed') return isFresh ? outcome : undefined
    if ((await runWith(id, tests, test)).outcome === 'passed') continue
    test.lastKillLine = line
    return outcome
  }
  return 'survived'
}

it('judges the mutants', { only: true }, async ({ task }) => {
  const tests = testsIn(task.file).filter((test) => test !== task && TestRunner.getTestFn(test) !== undefined)
  reachedOnLoad = new Set(Object.keys(stryker.mutantCoverage?.static ?? {}))
  let { baseline } = readJournal(folder)
  if (baseline === undefined) {
    baseline = []
    for (const [index, test] of tests.entries()) baseline.push(await measure(test, index))
    stryker.currentTestId = undefined
    record(folder, { baseline })
  }
  for (const [index, mutant] of JSON.parse(readFileSync(join(folder, 'open.json'), 'utf8')).entries()) {
    // If the process dies, the next one tries that mutant first. It is only blamed when no other one ran before it.
    if (index === 0) record(folder, { id: mutant.id, verdict: 'hung' })
    const verdict = await judge(mutant, tests, baseline, index === 0)
    if (verdict === undefined) break
    record(folder, { id: mutant.id, verdict })
  }
  // Vitest would wait forever for the assertions of tests that have hung.
  process.kill(process.pid, 'SIGKILL')
})
