// What the start of a Raft peer costs after a million leader changes (`npm run bench start`).
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { freePorts, startWorker, temporaryFolder } from '../harness/processes.mjs'
import {
  heading,
  load,
  machine,
  markdownTable,
  now,
  provenance,
  readOptions,
  repeatable,
  round,
} from '../harness/figures.mjs'

const usage = `npm run --silent bench -- start [options]
  --quick      a hundredth of the leader changes: shows that it works, not what it costs
  --json       one object on stdout; --markdown: Markdown tables`

const off = { type: 'boolean', default: false }

const values = readOptions({ quick: off, json: off, markdown: off, help: off }, usage)
const size = { changes: values.quick ? 10_000 : 1_000_000, elections: 250 }

const [port] = await freePorts(1)
const dataDir = temporaryFolder()
const peer = { self: 'a', peers: { a: `127.0.0.1:${port}` }, dataDir }

/** Runs the task in a new process, and kills that when it has answered. */
async function run(task) {
  const { ask, kill } = await startWorker(new URL('process.mjs', import.meta.url), peer)
  try {
    return await ask(task, size)
  } finally {
    await kill()
  }
}

async function measure() {
  const since = now()
  const { made, token: lastToken } = await run('change')
  const changingMs = now() - since
  const folderBytes = readdirSync(dataDir).reduce((sum, name) => sum + statSync(join(dataDir, name)).size, 0)
  const { token, ...start } = await run('start')
  if (BigInt(token) <= BigInt(lastToken))
    throw new Error('the first token after the start is not the highest')
  return { made, changingMs, folderBytes, ...start }
}

const at = Date.now()
const begun = now()
const loads = [load()]
const measured = await measure()
loads.push(load())
const result = {
  ...heading('bench:start'),
  machine: machine(),
  at,
  ...size,
  ...measured,
  wallMs: now() - begun,
}

const megabytes = (bytes) => `${round(bytes / 1e6)} MB`
const rows = [
  [`leader changes in ${size.elections} elections, before the only voter is killed`, result.made, '-'],
  ['size of its folder', megabytes(result.folderBytes), '-'],
  ['a new process, from its call of `start()` until that resolves', `${round(result.listensMs, 0)} ms`, '-'],
  ['the same, until it leads one of these elections', `${round(result.leadsMs, 0)} ms`, '< 1000 ms'],
  ['CPU time of all its threads until then', `${round(result.cpuMs, 0)} ms`, '-'],
  ['its RSS before `start()`', megabytes(result.rssBeforeBytes), '-'],
  ['its peak RSS', megabytes(result.peakRssBytes), '< 100 MB'],
]
const table = markdownTable(['what', 'measured', 'goal'], rows)
if (values.json) process.stdout.write(`${JSON.stringify(result)}\n`)
else if (values.markdown) {
  process.stdout.write(`${provenance(repeatable('start'), result.machine, loads, at)}\n\n${table}\n`)
} else process.stdout.write(`${rows.map((row) => row.join(': ')).join('\n')}\n`)
