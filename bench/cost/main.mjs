// What the library costs on embedded Raft: an import, a call, an idle voter and a grant.
import { execFileSync } from 'node:child_process'
import { median, sleep } from '../harness/figures.mjs'
import { duration, integer, significant, table } from '../harness/page.mjs'
import { busiestPercent, raftVoters, startWorker } from '../harness/processes.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { withServer } from '../servers/stores.mjs'
import { etcdGrants } from './grants.mjs'

const section = openSection('cost', ['raft', 'etcd'])
const size = section.quick
  ? { rounds: 1, grantMs: 100, warmUpMs: 100, held: 100, settleMs: 100, idleMs: 500 }
  : { rounds: 11, grantMs: 400, warmUpMs: 8000, held: 10_000, settleMs: 2000, idleMs: 2000 }
const CONCURRENCIES = [1, 16, 256]

/** The cells of the table, by row and column. */
const cells = new Map()
const note = (row, column, text) => cells.set(row, { ...cells.get(row), [column]: text })

async function startCluster() {
  const script = new URL('process.mjs', import.meta.url)
  const options = await raftVoters()
  const voters = await Promise.all(options.map((voter) => startWorker(script, { voter })))
  const leaderId = await voters[0].ask('raftLeader')
  const { ask } = voters[options.findIndex(({ self }) => self === leaderId)]
  return { label: 'Mandate', voters, ask, grants: (load) => ask('grants', load) }
}

/** Takes the median of several rounds in which the contenders take turns, because the speed of a disk drifts. */
async function inTurns(row, contenders, measure, describe) {
  progress(row)
  const samples = new Map(contenders.map((contender) => [contender, []]))
  for (let turn = 0; turn < size.rounds; turn++)
    for (const [contender, own] of samples) own.push(await measure(contender))
  for (const [{ label }, own] of samples) note(row, label, describe(median(own)))
}

function importMs() {
  const script = `
    const since = performance.now()
    await import('mandate')
    console.log(String(performance.now() - since))`
  const cwd = new URL('.', import.meta.url)
  return Number(execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd }))
}

async function measureGrants(contenders) {
  // The rate doubles during the first seconds, while V8 optimizes the code.
  for (const { grants } of contenders) await grants({ concurrency: 1, ms: size.warmUpMs })
  for (const concurrency of CONCURRENCIES) {
    const load = { concurrency, ms: size.grantMs }
    await inTurns(
      `grants per second, ${concurrency} at a time`,
      contenders,
      ({ grants }) => grants(load),
      significant,
    )
  }
}

async function measureIdle(clusters, count) {
  const row = `CPU of the busiest idle voter, ${integer(count)} held`
  progress(row)
  for (const { ask } of clusters) await ask('hold', { count })
  await sleep(size.settleMs)
  const sample = async ({ label, voters, ask }) => {
    // The median leaves out the garbage collections with which V8 shrinks an idle heap once.
    const percents = []
    while (percents.length < size.rounds) percents.push(await busiestPercent(voters, size.idleMs))
    const lost = await ask('lost')
    note(row, label, `${significant(median(percents))} %${lost > 0 ? `, ${integer(lost)} lost` : ''}`)
  }
  await Promise.all(clusters.map(sample))
}

const clusters = section.stores.includes('raft') ? [await startCluster()] : []
const besideEtcd = async (server) =>
  measureGrants([...clusters, { label: 'etcd', grants: await etcdGrants(server) }])

await inTurns("`import 'mandate'`", clusters, importMs, duration)
await inTurns(
  '`isValid()`',
  clusters,
  ({ ask }) => ask('isValidNs'),
  (ns) => `${significant(ns)} ns`,
)
await attempt('grants', () =>
  section.stores.includes('etcd') ? withServer('etcd', besideEtcd, { members: 3 }) : measureGrants(clusters),
)
for (const count of [1, size.held]) await attempt('idle CPU', () => measureIdle(clusters, count))
await Promise.all(clusters.flatMap(({ voters }) => voters.map(({ kill }) => kill())))

const blank = Object.fromEntries([...cells.values()].flatMap(Object.keys).map((column) => [column, '-']))
section.publish(table([...cells].map(([what, row]) => ({ what, ...blank, ...row }))))
