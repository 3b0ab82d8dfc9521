// `npm run bench [NAME...]` runs each benchmark in a process group of its own, so that one failure cannot stop the rest.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, rmSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { installAlternatives } from './harness/alternatives.mjs'
import { fail, now } from './harness/figures.mjs'
import { temporaryFolder } from './harness/processes.mjs'
import { attempt, progress } from './harness/section.mjs'

/** Those with an expected duration are published. The others are studies, which run only by name. */
const benchmarks = {
  handover: { about: 'the gap after a stop, a crash and kill -9', seconds: 360 },
  distant: { about: 'the gap after a stop, 10 ms from the store', seconds: 100 },
  restart: { about: 'how soon a killed replica works again', seconds: 100 },
  databases: { about: 'winning and releasing many elections, and their memory', seconds: 70 },
  fencing: { about: 'fenced transactions beside plain and hand-written ones', seconds: 110 },
  locks: { about: 'locks per second beside other libraries, free, hot, fenced and in lists', seconds: 400 },
  jobs: { about: 'scheduled jobs beside job queues and on many replicas', seconds: 420 },
  triggers: { about: 'how soon a trigger returns and its work starts, beside job queues', seconds: 140 },
  ticks: { about: 'one tick on 3, 30 and 300 replicas', seconds: 180 },
  bursts: { about: 'how soon one job and a thousand jobs start', seconds: 180 },
  schedules: { about: 'a schedule for each of 10,000 customers, beside job queues', seconds: 120 },
  cost: { about: 'isValid(), imports, idle CPU and grants per second', seconds: 80 },
  faults: { about: 'how long two processes claim to lead', seconds: 60 },
  spread: { about: 'balance and gaps of a spread', seconds: 140 },
  dashboard: { about: 'the bytes, requests and event loop time of an open dashboard' },
  detection: { about: 'fixed and adaptive failure detection, simulated' },
  'bully-messages': { about: 'messages per failover of the bully, simulated' },
}
/** A benchmark that takes this many times longer than expected is taken to hang. */
const PATIENCE = 3

const all = Object.keys(benchmarks)
const published = all.filter((name) => 'seconds' in benchmarks[name])
/** The others publish only in bench/FIGURES.md. */
const inManual = ['handover', 'faults', 'fencing', 'locks', 'jobs', 'triggers']
const list = (names) => names.map((name) => `  ${name.padEnd(16)}${benchmarks[name].about}`).join('\n')
const usage = `npm run bench -- [NAME...] [options]

By default these run, and each writes its section of docs/performance.md or bench/FIGURES.md:
${list(published)}

These studies run only by name, and have options of their own:
${list(all.filter((name) => !published.includes(name)))}

  --manual        measures only what docs/performance.md shows or quotes
  --quick         a small trial run that writes nothing
  --only STORE    measures one store and writes nothing
  --previous      for locks, also measures the previous release, whose figures are only printed
  --turns N       for locks, takes the median of N turns instead of three
  --prepare       installs the alternatives, without measuring
  --no-prepare    skips that step`

function endGroup({ pid }) {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch (error) {
    if (error.code !== 'ESRCH') throw error
  }
}

/** Resolves with the exit code, and leaves no process or file behind. */
async function run(name, options) {
  const folder = temporaryFolder()
  // Databases may run as another user.
  chmodSync(folder, 0o755)
  const { seconds = 0 } = benchmarks[name]
  const script = ['ts', 'mjs']
    .map((extension) => fileURLToPath(new URL(`${name}/main.${extension}`, import.meta.url)))
    .find(existsSync)
  const child = spawn(process.execPath, [script, ...options], {
    stdio: 'inherit',
    detached: true,
    env: { ...process.env, TMPDIR: folder },
    timeout: PATIENCE * seconds * 1000,
  })
  const cleanUp = () => {
    endGroup(child)
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  }
  process.once('exit', cleanUp)
  const [code] = await once(child, 'exit')
  process.off('exit', cleanUp)
  cleanUp()
  return code ?? 1
}

const args = process.argv.slice(2)
const firstOption = args.findIndex((arg) => arg.startsWith('-'))
const named = firstOption === -1 ? args : args.slice(0, firstOption)
const options = args.slice(named.length).filter((option) => option !== '--no-prepare')
const names = named.length > 0 ? named : options.includes('--manual') ? inManual : published
for (const name of names) if (!all.includes(name)) fail(`There is no benchmark '${name}'.\n\n${usage}`)
if (options.includes('--help') && names.every((name) => published.includes(name))) {
  console.log(usage)
  process.exit()
}

if (!args.includes('--no-prepare') && names.some((name) => published.includes(name)))
  await attempt('npm install', installAlternatives)
if (options.includes('--prepare')) process.exit()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1))

const summary = []
for (const [index, name] of names.entries()) {
  progress(`${index + 1} of ${names.length}, ${name}: ${benchmarks[name].about}`)
  const since = now()
  const code = await run(name, options)
  if (code !== 0) process.exitCode = code
  summary.push(`${name} ${code === 0 ? 'finished' : 'FAILED'} after ${Math.round((now() - since) / 1000)} s`)
}
for (const line of summary) progress(line)
