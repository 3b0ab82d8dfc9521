// What many elections and many candidates cost a Raft cluster of three voters (`npm run bench scale`).
import { busiestPercent, raftVoters, startWorker } from '../harness/processes.mjs'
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

const usage = `npm run --silent bench -- scale [options]
  --quick      a hundredth of the elections and candidates: shows that it works, not what it costs
  --json       one object on stdout; --markdown: Markdown tables`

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

const workers = []

async function start() {
  const worker = await startWorker(new URL('process.mjs', import.meta.url))
  workers.push(worker)
  return worker
}

const busiest = (voters) => busiestPercent(voters, size.sampleMs)

/** Of the largest voter. They collect garbage in turn, because leases end while a majority stands still. */
async function heapOf(voters) {
  let most = 0
  for (const { ask } of voters) {
    most = Math.max(most, (await ask('heap')).bytes)
    await sleep(LEASE_MS)
  }
  return most
}

async function startCluster() {
  const options = await raftVoters()
  const voters = await Promise.all(options.map(start))
  await Promise.all(voters.map(({ ask }, index) => ask('vote', options[index])))
  return { peers: options[0].peers, voters }
}

const lostBy = async (holders) =>
  (await Promise.all(holders.map(({ ask }) => ask('lost')))).reduce((sum, { count }) => sum + count, 0)

async function manyElections() {
  const { peers, voters } = await startCluster()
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
  await holders[0].kill()
  const takeoverMs = (await successor.ask('takenOver')).at - killedAt
  const lostBeside = await lostBy(holders.slice(1))
  return { idlePercent, heldPercent, holdingMs, bytesPerElection, takeoverMs, lostBeside }
}

async function manyCandidates() {
  const { peers, voters } = await startCluster()
  const first = await start()
  await first.ask('hold', { peers, from: 0, count: 1 })
  const crowd = await Promise.all(Array.from({ length: size.crowd / size.clientsOfOne }, start))
  for (const [index, { ask }] of crowd.entries())
    await ask('stand', { peers, from: index * size.clientsOfOne, count: size.clientsOfOne })
  await sleep(size.sampleMs)
  const crowdPercent = await busiest(voters)
  return { crowdPercent, standing: (await first.ask('standing')).count, lostInCrowd: await lostBy([first]) }
}

const endAll = () => Promise.all(workers.splice(0).map(({ kill }) => kill()))

const at = Date.now()
const begun = now()
const loads = [load()]
let measured
try {
  measured = await manyElections()
  await endAll()
  Object.assign(measured, await manyCandidates())
} finally {
  await endAll()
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
  process.stdout.write(`${provenance(repeatable('scale'), result.machine, loads, at)}\n\n${table}\n`)
} else process.stdout.write(`${rows.map((row) => row.join(': ')).join('\n')}\n`)
