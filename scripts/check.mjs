// `npm run check -- [STEP …]`: runs the named steps of CI, or all that a push has to pass, and fails if one has failed.
// With `--install` it only installs the Debian packages, and fetches the servers and the history that these steps need.
import { hasHistory, NO_HISTORY } from './check/history.mjs'
import { install } from './check/install.mjs'
import { isRoot, runSteps } from './check/run.mjs'
import { nightlySteps, pushSteps } from './check/steps.mjs'
import { lastLine, retryLines } from './summary-reporter.mjs'

const SLOWEST_SHOWN = 10
const FAILURES_SHOWN = 3

const namesOf = (steps) => steps.map(({ name }) => name)
const minutes = (ms) => `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, '0')}`

function printSummary(results, leftOut) {
  const files = results.flatMap((result) => result.files ?? [])
  const slowest = files.toSorted((a, b) => b.ms - a.ms).slice(0, SLOWEST_SHOWN)
  if (slowest.length > 0) console.log('\n=== slowest files')
  for (const { path, ms } of slowest) console.log(`     ${minutes(ms).padStart(6)}  ${path}`)
  console.log('\n=== summary')
  for (const { name, ok, ms, note } of results)
    console.log(`${ok ? 'ok  ' : 'FAIL'} ${minutes(ms).padStart(6)}  ${name}${note ? ` (${note})` : ''}`)
  for (const { name } of leftOut) console.log(`NOT RUN      ${name} (${NO_HISTORY})`)
  console.log(`     ${minutes(performance.now()).padStart(6)}  in all`)
  for (const { path, failed, failures, unexcused } of files) {
    if (failed > 0) console.log(`failed: ${path}`)
    for (const failure of failures.slice(0, FAILURES_SHOWN)) console.log(`  ${failure}`)
    for (const test of unexcused) console.log(`must not be skipped: ${path} > ${test}`)
  }
  for (const line of retryLines(files)) console.log(line)
  // A step that failed outside of its tests counts as one failure, so that a failed run never says "0 failed".
  const otherFailures = results
    .filter(
      ({ name, ok, files: own = [] }) =>
        !ok && !name.startsWith(' ') && own.every(({ failed }) => failed === 0),
    )
    .map(() => ({ passed: 0, failed: 1, skipped: 0 }))
  const counts = [...files, ...otherFailures, ...leftOut.map(() => ({ passed: 0, failed: 0, skipped: 1 }))]
  if (counts.length > 0) console.log(lastLine(counts))
}

async function main(args) {
  const names = args.filter((arg) => arg !== '--install')
  const all = [...pushSteps, ...nightlySteps]
  const unknown = names.filter((name) => !namesOf(all).includes(name))
  if (unknown.length > 0) {
    console.error(`No such step: ${unknown.join(', ')}`)
    console.error(`On every push: ${namesOf(pushSteps).join(' ')}`)
    console.error(`Every night:   ${namesOf(nightlySteps).join(' ')}`)
    return 64
  }
  const steps =
    names.length > 0
      ? all.filter(({ name }) => names.includes(name))
      : pushSteps.filter(({ needsRoot }) => isRoot || !needsRoot)
  if (args.includes('--install')) return install(steps) ? 0 : 1
  // A copy of the sources can check all the rest. The workflows name each step, so there a missing history fails.
  const leftOut = names.length > 0 || hasHistory() ? [] : steps.filter(({ needsHistory }) => needsHistory)
  const results = await runSteps(steps.filter((step) => !leftOut.includes(step)))
  printSummary(results, leftOut)
  return results.every(({ ok }) => ok) ? 0 : 1
}

// Exiting ends the commands that still run.
process.once('SIGTERM', () => process.exit(143))
process.exitCode = await main(process.argv.slice(2))
