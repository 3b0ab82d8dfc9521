// What many elections and many candidates cost a Raft cluster of three voters (`npm run bench:scale`).
import { fork } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freePorts } from '../harness/cluster.mjs'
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
  sleep,
} from '../harness/figures.mjs'

const usage = `npm run --silent bench:scale -- [options]
  --quick      a hundredth of the elections and candidates: shows that it works, not what it costs
  --json       one object on stdout; --markdown: tables for docs/performance.md`

const off = { type: 'boolean', default: false }

const values = readOptions({ quick: off, json: off, markdown: off, help: off }, usage)
const size = values.quick
  ? { held: 1_000, lost: 100, crowd: 10, clientsOfOne: 5, sampleMs: 500 }
  : { held: 100_000, lost: 10_000, crowd: 1_000, clientsOfOne: 250, sampleMs: 20_000 }
/** Each holder leads so many elections at first, so that the same processes send keepalives in both samples. */
const FIRST = 10
const holderCount = size.held / size.lost
/** Of the preset `default`, in which all of this is measured. */
const LEASE_MS = 1000
/** Tests use `--quick`. Its lease is longer, so that it survives the stalls of a busy machine. */
const holderLeaseMs = values.quick ? 10_000 : LEASE_MS

const folder = mkdtempSync(join(tmpdir(), 'mandate-scale-'))
const script = fileURLToPath(new URL('process.mjs', import.meta.url))
const children = []

/** Starts a process that does one task after the other. */
async function start() {
  const child = fork(script, { execArgv: ['--expose-gc'] })
  children.push(child)
  const answer = () =>
    new Promise((resolve, reject) => {
      const ended = (code) => reject(new Error(`a process ended with ${code}`))
      child.once('exit', ended)
      child.once('message', ({ result, error }) => {
        child.off('exit', ended)
        if (error === undefined) resolve(result)
        else reject(new Error(error))
      })
    })
  await answer()
  const ask = (task, options = {}) => {
    const answered = answer()
    child.send({ task, ...options })
    return answered
  }
  return { ask, kill: () => child.kill('SIGKILL') }
}

/** In percent of a core, of the busiest voter. */
async function busiest(voters) {
  const usages = () => Promise.all(voters.map(({ ask }) => ask('usage')))
  const before = await usages()
  await sleep(size.sampleMs)
  const after = await usages()
  return Math.max(...after.map(({ at, cpuMs }, i) => (100 * (cpuMs - before[i].cpuMs)) / (at - before[i].at)))
}

/** Of the largest voter. They collect garbage in turn, because leases end while a majority stands still. */
async function heapOf(voters) {
  let most = 0
  for (const { ask } of voters) {
    most = Math.max(most, (await ask('heap')).bytes)
    await sleep(LEASE_MS)
  }
  return most
}

async function startCluster(name) {
  const ids = ['a', 'b', 'c']
  const ports = await freePorts(ids.length)
  const peers = Object.fromEntries(ids.map((id, index) => [id, `127.0.0.1:${ports[index]}`]))
  const voters = await Promise.all(ids.map(start))
  await Promise.all(
    voters.map(({ ask }, i) => ask('vote', { self: ids[i], peers, dataDir: join(folder, name, ids[i]) })),
  )
  return { peers, voters }
}

const lostBy = async (holders) =>
  (await Promise.all(holders.map(({ ask }) => ask('lost')))).reduce((sum, { count }) => sum + count, 0)

async function manyElections() {
  const { peers, voters } = await startCluster('elections')
  const holders = await Promise.all(Array.from({ length: holderCount }, start))
  const hold = async (from, count) => {
    for (const [index, { ask }] of holders.entries())
      await ask('hold', { peers, from: index * size.lost + from, count, leaseMs: holderLeaseMs })
  }
  await hold(0, FIRST)
  await sleep(size.sampleMs)
  const idlePercent = await busiest(voters)
  const emptyBytes = await heapOf(voters)

  const since = now()
  await hold(FIRST, size.lost - FIRST)
  const holdingMs = now() - since
  await sleep(size.sampleMs)
  const heldPercent = await busiest(voters)
  const bytesPerElection = ((await heapOf(voters)) - emptyBytes) / (size.held - holderCount * FIRST)

  const successor = await start()
  await successor.ask('standBy', { peers, from: 0, count: size.lost })
  await sleep(LEASE_MS)
  const killedAt = now()
  holders[0].kill()
  const takeoverMs = (await successor.ask('takenOver')).at - killedAt
  const lostBeside = await lostBy(holders.slice(1))
  return { idlePercent, heldPercent, holdingMs, bytesPerElection, takeoverMs, lostBeside }
}

async function manyCandidates() {
  const { peers, voters } = await startCluster('candidates')
  const first = await start()
  await first.ask('hold', { peers, from: 0, count: 1 })
  const crowd = await Promise.all(Array.from({ length: size.crowd / size.clientsOfOne }, start))
  for (const [index, { ask }] of crowd.entries())
    await ask('stand', { peers, from: index * size.clientsOfOne, count: size.clientsOfOne })
  await sleep(size.sampleMs)
  const crowdPercent = await busiest(voters)
  return { crowdPercent, standing: (await first.ask('standing')).count, lostInCrowd: await lostBy([first]) }
}

function endAll() {
  for (const child of children.splice(0)) child.kill('SIGKILL')
}

const at = Date.now()
const begun = now()
const loads = [load()]
let measured
try {
  measured = await manyElections()
  endAll()
  Object.assign(measured, await manyCandidates())
} finally {
  endAll()
  rmSync(folder, { recursive: true, force: true })
}
loads.push(load())
const result = {
  ...heading('bench:scale'),
  machine: machine(),
  at,
  ...size,
  ...measured,
  wallMs: now() - begun,
}

/** Goals: see docs/performance.md. */
const rows = [
  ['memory of a voter for each held election', `${round(result.bytesPerElection, 0)} bytes`, '<= 1000 bytes'],
  [
    `CPU of the busiest voter, ${holderCount} clients hold ${holderCount * FIRST} elections`,
    `${round(result.idlePercent, 2)} %`,
    '-',
  ],
  [`the same, they hold ${size.held}`, `${round(result.heldPercent, 2)} %`, 'unchanged'],
  [
    `the process that leads ${size.lost} elections is killed: all are led again`,
    `${round(result.takeoverMs - holderLeaseMs, 0)} ms after its lease`,
    '<= 1000 ms',
  ],
  ['leaderships of the other processes that were lost', result.lostBeside, 0],
  [`of ${size.crowd} clients in one election, those that stand`, result.standing, size.crowd],
  ['CPU of the busiest voter beside them', `${round(result.crowdPercent, 1)} %`, '< 10 %'],
  ['leaderships that were lost beside them', result.lostInCrowd, 0],
]
const table = markdownTable(['what', 'measured', 'goal'], rows)
if (values.json) process.stdout.write(`${JSON.stringify(result)}\n`)
else if (values.markdown) {
  process.stdout.write(`${provenance(repeatable('bench:scale'), result.machine, loads, at)}\n\n${table}\n`)
} else process.stdout.write(`${rows.map((row) => row.join(': ')).join('\n')}\n`)
