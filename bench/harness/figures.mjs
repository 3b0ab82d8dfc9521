// Numbers of samples, of this machine, and the instant they share.
import { readFileSync } from 'node:fs'
import { availableParallelism, cpus, loadavg, type } from 'node:os'
import { parseArgs } from 'node:util'

/** CLOCK_MONOTONIC in ms: the same for all processes of one machine. */
export const now = () => Number(process.hrtime.bigint()) / 1e6
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
export const load = () => loadavg()[0]

/** Nearest rank; all but `n` are null without samples. */
export function distribution(samples) {
  const n = samples.length
  if (n === 0) return { n, min: null, p50: null, p90: null, p99: null, max: null, mean: null }
  const sorted = samples.toSorted((a, b) => a - b)
  const at = (q) => sorted[Math.max(0, Math.ceil(q * n) - 1)]
  return {
    n,
    min: sorted[0],
    p50: at(0.5),
    p90: at(0.9),
    p99: at(0.99),
    max: sorted[n - 1],
    mean: samples.reduce((a, b) => a + b) / n,
  }
}

export const median = (samples) => distribution(samples).p50

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))

/** What every object on stdout begins with. */
export function heading(command) {
  return { schemaVersion: 1, command, version: manifest.version }
}

export function fail(message) {
  process.stderr.write(`${message}\n`)
  process.exit(64)
}

/** Reads the options of a bench. A wrong one ends it with `usage`, and so does `--help`. */
export function readOptions(options, usage) {
  try {
    const { values } = parseArgs({ options })
    if (!values.help) return values
  } catch (error) {
    return fail(`${error.message}\n${usage}`)
  }
  process.stdout.write(`${usage}\n`)
  process.exit(0)
}

/** Takes one line of text at a time out of a stream. */
export function eachLine(stream, take) {
  let rest = ''
  stream.setEncoding('utf8').on('data', (chunk) => {
    const lines = (rest + chunk).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) take(line)
  })
}

export function markdownTable(head, rows) {
  const line = (cells) => `| ${cells.join(' | ')} |`
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n')
}

export const round = (value, digits = 1) => (value === null ? '-' : value.toFixed(digits))

/** The command that repeats this run. */
export function repeatable(name) {
  const words = process.argv.slice(2)
  const quoted = words.map((word) => (/\s/.test(word) ? `'${word}'` : word))
  return [`npm run --silent bench -- ${name}`, ...quoted].join(' ')
}

/** The line under a table: what was measured, when and where. `loads` are those before and after the run. */
export function footer(command, loads) {
  const cores = availableParallelism()
  const cpu = (cpus()[0]?.model ?? 'unknown').replace(/\((?:R|TM)\)| Processor| CPU| @/g, '').trim()
  const date = new Date().toISOString().slice(0, 10)
  const machine = `Node ${process.versions.node}, ${type()}, ${cores}-core ${cpu}`
  const caution = Math.min(...loads) > cores ? ' The machine was busy, so read it as an upper bound.' : ''
  return `\`${command}\`, Mandate ${manifest.version}, ${date}, ${machine}.${caution}`
}
