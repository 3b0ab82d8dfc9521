import { writeFileSync, writeSync } from 'node:fs'
import { relative } from 'node:path'

/**
 * @typedef {object} FileResult
 * @property {string} path
 * @property {number} ms
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {string[]} failures the name of each failed test, with the beginning of its error
 * @property {string[]} unexcused the tests that were skipped although this run requires them
 * @property {string[]} retried a line for each failure that was retried after a stall
 */

const NOTHING = { ms: 0, passed: 0, failed: 0, skipped: 0, failures: [], unexcused: [], retried: [] }

/** With MANDATE_REQUIRE_SERVERS=all, a test may be skipped only if it `(needs X)` and MANDATE_MAY_LACK lists X. */
function maySkip(testName) {
  const { MANDATE_REQUIRE_SERVERS: required, MANDATE_MAY_LACK: lacking = '' } = process.env
  return required !== 'all' || lacking.split(',').some((what) => testName.includes(`(needs ${what})`))
}

/** One line, since a CI service may show only the end of a long log. */
function failureOf(test) {
  const [{ message = '' } = {}] = test.result().errors ?? []
  return `${test.fullName}: ${message.split('\n')[0].slice(0, 200)}`
}

/** A file that could not be loaded counts as one failure. @returns {FileResult} */
function resultOf(testModule) {
  const tests = [...testModule.children.allTests()]
  const inState = (state) => tests.filter((test) => test.result().state === state)
  const skipped = [...inState('skipped'), ...inState('pending')]
  const failed = inState('failed').length || Number(testModule.state() === 'failed')
  const { duration, collectDuration } = testModule.diagnostic()
  return {
    path: relative(process.cwd(), testModule.moduleId),
    ms: duration + collectDuration,
    passed: inState('passed').length,
    failed,
    skipped: skipped.length,
    failures: inState('failed').map(failureOf),
    // A failed hook skips the tests that follow it.
    unexcused: failed > 0 ? [] : skipped.map(({ fullName }) => fullName).filter((name) => !maySkip(name)),
    retried: tests.flatMap(
      (test) => test.meta().retriedAfterStall?.map((why) => `${test.fullName}: ${why}`) ?? [],
    ),
  }
}

/** @param {readonly FileResult[]} files */
export function retryLines(files) {
  const retried = files.flatMap((file) => file.retried)
  if (retried.length === 0) return []
  return [`${retried.length} retried after a stall of the machine:`, ...retried.map((line) => `  ${line}`)]
}

/** The line that both people and programs read. */
export function lastLine(files) {
  const sum = (key) => files.reduce((total, file) => total + file[key], 0)
  return `${sum('passed')} passed, ${sum('failed')} failed, ${sum('skipped')} skipped`
}

/** Ends the output of a test run with its counts, and writes the results of its files to MANDATE_TEST_REPORT. */
export default class SummaryReporter {
  /** @type {readonly FileResult[]} */
  #files = []
  #absent
  #showsDots

  /**
   * @param {object} options
   * @param {readonly string[]} [options.absent] the servers whose tests were left out
   * @param {boolean} [options.showsDots] prints a dot for each file that has finished
   */
  constructor({ absent = [], showsDots = false } = {}) {
    this.#absent = absent
    this.#showsDots = showsDots
  }

  onTestModuleEnd() {
    if (this.#showsDots) process.stdout.write('.')
  }

  onInit({ projects }) {
    const isLong = projects.some(({ name }) => name === 'long')
    const { MANDATE_TEST_REPORT: report, MANDATE_REQUIRE_SERVERS: required } = process.env
    // At exit, because other reporters and the closing of workers may still print after the last test.
    process.once('exit', () => {
      const unexcused = this.#files.flatMap((file) => file.unexcused)
      const lines = [...unexcused.map((name) => `must not be skipped: ${name}`), ...retryLines(this.#files)]
      if (unexcused.length > 0) process.exitCode = 1
      if (isLong && required !== 'all' && this.#absent.length > 0)
        lines.push(
          `not run: tests of ${this.#absent.join(', ')}, which are not here: run \`npm run servers\``,
        )
      writeSync(1, `${[...lines, lastLine(this.#files)].join('\n')}\n`)
      if (report !== undefined) writeFileSync(report, JSON.stringify(this.#files))
    })
  }

  /** An error outside of any test is a failure too, so that the counts never say "0 failed" about a run that failed. */
  onTestRunEnd(testModules, unhandledErrors) {
    const outside = { ...NOTHING, path: 'outside of any test', failed: unhandledErrors.length }
    this.#files = [...testModules.map(resultOf), ...(outside.failed > 0 ? [outside] : [])]
  }
}
