// `npm run bench:peers [-- --trials N --json]`: ours beside the npm packages and the native tool that users have today, on
// the same real servers, through the same faults. For how long two processes both said that they lead, and how long nobody did.
// Needs `npm run servers`; installs the packages into bench/comparison/peers/node_modules.
import { execFileSync, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { blackHoleBefore } from '../harness/black-hole.mjs'
import {
  distribution,
  eachLine,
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
import { idleStatements } from './idle.mjs'
import { startServer } from './servers.mjs'

const folder = fileURLToPath(new URL('peers/', import.meta.url))
const candidate = fileURLToPath(new URL('candidate.mjs', import.meta.url))

const mandate = (factory, backend, exclusivity) => ({
  system: 'mandate',
  options: { factory, backend, exclusivity },
})
const address = (port) => `127.0.0.1:${port}`

/** Who stands, and on what. `gives`: a candidate's way to the server at this port. */
const systems = [
  {
    label: 'mandate/etcd, lease 5 s',
    server: 'etcd',
    gives: (port) => mandate('etcd', { endpoints: [address(port)], ttlMs: 5000 }),
  },
  {
    label: 'etcd3 1.1.2, lease 5 s',
    server: 'etcd',
    gives: (port) => ({ system: 'etcd3', options: { address: `http://${address(port)}`, ttlSeconds: 5 } }),
  },
  {
    label: 'mandate/consul, check 3 s',
    server: 'consul',
    gives: (port) => mandate('consul', { address: address(port), prefix: 'bench', checkMs: 3000 }),
  },
  {
    label: 'mandate/postgres, lease 3 s',
    server: 'postgres',
    gives: (port) =>
      mandate('postgres', { database: `postgres://mandate@${address(port)}/postgres`, leaseMs: 3000 }),
  },
  {
    label: 'mandate/redis, lease 3 s',
    server: 'redis',
    gives: (port) => mandate('redis', { database: `redis://${address(port)}`, leaseMs: 3000 }),
  },
  {
    label: '@sesamecare-oss/redlock 1.4.0 on Redis, 3 s',
    server: 'redis',
    gives: (port) => ({ system: 'redlock', options: { port, ttlMs: 3000 } }),
  },
]

const faults = ['black hole', 'SIGSTOP', 'SIGKILL', 'SIGTERM']
/** After the takeover, how long the old leader may go on saying that it leads before the watch ends. */
const watchMs = 6000
/** A gap between two answers below this is none. */
const gapMs = 100

class Process {
  constructor(command, file, args, env = {}) {
    this.led = []
    this.says = []
    this.child = spawn(file, args, {
      stdio: ['pipe', 'pipe', 'ignore'],
      detached: true,
      env: { ...process.env, ...env },
    })
    eachLine(this.child.stdout, (line) => {
      const event = command(line)
      if (event === undefined) return
      if (event.is === 'led') this.led.push(event.at)
      if (event.is !== 'lost') this.says.push(event.at)
    })
    this.gone = new Promise((resolve) => this.child.once('exit', resolve))
  }

  kill(signal) {
    this.child.kill(signal)
  }

  /** With whatever it has started. */
  async end() {
    const { pid } = this.child
    try {
      if (pid !== undefined) process.kill(-pid, 'SIGKILL')
    } catch {
      // Gone.
    }
    await this.gone
  }

  /** From when to when it said that it leads. */
  claims() {
    const claims = []
    for (const at of this.says) {
      const last = claims.at(-1)
      if (last !== undefined && at - last.to < gapMs) last.to = at
      else claims.push({ from: at, to: at })
    }
    return claims
  }
}

const json = (line) => (line.startsWith('{') ? JSON.parse(line) : undefined)

function overlapMs(one, other) {
  let ms = 0
  for (const a of one.claims())
    for (const b of other.claims()) ms += Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from))
  return ms
}

async function until(what, look, withinMs = 90_000) {
  const endMs = now() + withinMs
  while (!look()) {
    if (now() > endMs) throw new Error(`waited in vain for ${what}`)
    await sleep(2)
  }
}

/** A leads through a proxy, B waits; then A is hurt. */
async function trial(system, fault) {
  const server = await startServer[system.server]()
  const hole = await blackHoleBefore(server.port)
  const start = (id, port) =>
    new Process(json, process.execPath, [candidate, JSON.stringify({ id, ...system.gives(port) })])
  const a = start('a', hole.port)
  let b
  try {
    await until('a to lead', () => a.led.length > 0)
    b = start('b', server.port)
    // At a random moment between two renewals.
    await sleep(3000 + 2000 * Math.random())
    const since = now()
    if (fault === 'black hole') hole.swallow()
    else a.kill(fault)
    await until('b to lead', () => b.led.length > 0)
    const takeoverMs = b.led[0] - since
    if (fault === 'SIGSTOP') {
      await sleep(1000)
      a.kill('SIGCONT')
    }
    if (fault === 'black hole' || fault === 'SIGSTOP') await sleep(watchMs)
    return { takeoverMs, overlapMs: overlapMs(a, b) }
  } finally {
    await Promise.all([a.end(), b?.end()])
    hole.close()
    server.close()
  }
}

/** Three candidates that live on: each leader is told to resign, and stands again. */
async function resignations({ label, server: kind, count, start }) {
  const server = await startServer[kind]()
  const running = ['a', 'b', 'c'].map((id) => start(server, id))
  const led = () =>
    running.flatMap((each) => each.led.map((at) => ({ at, each }))).toSorted((a, b) => b.at - a.at)
  const samples = []
  try {
    await until('a first leader', () => led().length > 0)
    for (let index = 0; index < count; index++) {
      await sleep(500 + 500 * Math.random())
      const [{ each }] = led()
      const since = now()
      each.child.stdin.write('resign\n')
      await until('a successor', () => led()[0].at > since)
      samples.push(led()[0].at - since)
    }
  } finally {
    await Promise.all(running.map((each) => each.end()))
    server.close()
  }
  return { label, signal: 'resign', ms: distribution(samples) }
}

/** Each candidate straight at the server: until the next one's program, or work, runs. */
async function handOver({ label, signal, count: trials, server: kind, start: startCandidate }) {
  const server = await startServer[kind]()
  const samples = []
  const running = []
  try {
    let leader = startCandidate(server, 'c0')
    running.push(leader)
    await until('a first leader', () => leader.led.length > 0)
    for (let index = 1; index <= trials; index++) {
      const next = startCandidate(server, `c${index}`)
      running.push(next)
      await sleep(1500 + 500 * Math.random())
      const since = now()
      if (signal === 'SIGKILL') void leader.end()
      else leader.kill(signal)
      await until('a successor', () => next.led.length > 0)
      samples.push(next.led[0] - since)
      leader = next
    }
  } finally {
    await Promise.all(running.map((each) => each.end()))
    server.close()
  }
  return { label, signal, ms: distribution(samples) }
}

/** `gives`: the candidate's way to the server. */
const library = (gives) => (server, id) =>
  new Process(json, process.execPath, [candidate, JSON.stringify({ id, quiet: true, ...gives(server) })])
const ours = library(({ port }) =>
  mandate('consul', { address: address(port), prefix: 'bench', checkMs: 3000 }),
)
const leaseMs = 2000
const onPostgres = library(({ url }) => mandate('postgres', { database: url, leaseMs }))
const byToken = library(({ url }) => mandate('postgres', { database: url }, 'token'))
const onMysql = library(({ url }) => mandate('mysql', { database: url, leaseMs }))
const onRedis = library(({ port }) => mandate('redis', { database: `redis://${address(port)}`, leaseMs }))
const inFolder = library(({ path }) => mandate('local', { folder: path }))
const advisoryLock = library(({ url }) => ({ system: 'advisoryLock', options: { url } }))
const native = (server, id) =>
  new Process((line) => (line === `leads ${id}` ? { is: 'led', at: now() } : undefined), server.program, [
    'lock',
    `-http-addr=${address(server.port)}`,
    'bench/bench',
    `echo leads ${id}; exec sleep 100000`,
  ])

const usage = `npm run --silent bench:peers -- [options]
  --trials N      for each system and fault (default: 5)
  --only PART     faults, handover or idle
  --system TEXT   only systems with this in their label
  --signal TEXT   only faults with this in their name
  --json          one object on stdout`
const options = {
  json: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
  trials: { type: 'string', default: '5' },
  only: { type: 'string' },
  system: { type: 'string', default: '' },
  signal: { type: 'string', default: '' },
}
const values = readOptions(options, usage)
const trials = Number(values.trials)
if (!existsSync(`${folder}node_modules/etcd3`))
  execFileSync('npm', ['install', '--no-audit', '--no-fund', '--no-package-lock', '--ignore-scripts'], {
    cwd: folder,
    stdio: 'ignore',
  })

const at = Date.now()
const loads = [load()]
const say = (text) => process.stderr.write(text)
const rows = []
const plays = (part) => values.only === undefined || values.only === part
const asked = !plays('faults') ? [] : systems.filter(({ label }) => label.includes(values.system))
for (const system of asked) {
  for (const fault of faults.filter((each) => each.includes(values.signal))) {
    const samples = []
    for (let index = 0; index < trials; index++) {
      try {
        samples.push(await trial(system, fault))
      } catch (error) {
        say(`${system.label}, ${fault}: ${error.message}\n`)
      }
      say(`\r${system.label}, ${fault}: ${index + 1}/${trials}   `)
    }
    say('\n')
    loads.push(load())
    rows.push({
      label: system.label,
      fault,
      trials: samples.length,
      overlapMs: distribution(samples.map((each) => each.overlapMs)),
      takeoverMs: distribution(samples.map((each) => each.takeoverMs)),
    })
  }
}
const contests = [
  { label: 'mandate/consul, check 3 s', server: 'consul', signal: 'SIGTERM', count: 20, start: ours },
  { label: 'consul lock', server: 'consul', signal: 'SIGTERM', count: 20, start: native },
  { label: 'mandate/consul, check 3 s', server: 'consul', signal: 'SIGKILL', count: 10, start: ours },
  { label: 'consul lock', server: 'consul', signal: 'SIGKILL', count: 2, start: native },
  {
    label: 'mandate/postgres, lease 2 s',
    server: 'postgres',
    signal: 'resign',
    count: 50,
    start: onPostgres,
  },
  { label: 'mandate/mysql, lease 2 s', server: 'mysql', signal: 'resign', count: 50, start: onMysql },
  { label: 'mandate/redis, lease 2 s', server: 'redis', signal: 'resign', count: 50, start: onRedis },
  { label: 'mandate/local', server: 'folder', signal: 'resign', count: 50, start: inFolder },
  { label: 'mandate/postgres, token mode', server: 'postgres', signal: 'SIGKILL', count: 50, start: byToken },
  ...['SIGTERM', 'SIGKILL'].flatMap((signal) => [
    { label: 'mandate/postgres, lease 2 s', server: 'postgres', signal, count: 20, start: onPostgres },
    { label: 'pg_try_advisory_lock each second', server: 'postgres', signal, count: 20, start: advisoryLock },
    { label: 'mandate/redis, lease 2 s', server: 'redis', signal, count: 20, start: onRedis },
    { label: 'mandate/local', server: 'folder', signal, count: 20, start: inFolder },
  ]),
]
const handOvers = []
for (const contest of plays('handover') ? contests : []) {
  const { label, signal } = contest
  if (!signal.includes(values.signal) || !label.includes(values.system)) continue
  handOvers.push(await (signal === 'resign' ? resignations : handOver)(contest))
  say(`${label}, ${signal}\n`)
}
const idle = []
for (const kind of plays('idle') ? ['postgres', 'redis'] : [])
  for (const elections of [1, 100])
    if (kind.includes(values.system))
      idle.push({ label: `mandate/${kind}`, elections, perSecond: await idleStatements(kind, elections) })
loads.push(load())

if (values.json) {
  const result = {
    ...heading('bench:peers'),
    at,
    machine: machine(),
    wallMs: Date.now() - at,
    watchMs,
    rows,
    handOvers,
    idle,
  }
  process.stdout.write(`${JSON.stringify(result)}\n`)
} else {
  const table = markdownTable(
    [
      'candidates',
      'the leader',
      'n',
      'ms with two leaders: median',
      'max',
      'next leader after, ms: median',
      'max',
    ],
    rows.map(({ label, fault, overlapMs: two, takeoverMs }) => [
      ...[
        label,
        fault,
        two.n,
        round(two.p50, 0),
        `${round(two.max, 0)}${two.max !== null && two.max > watchMs - 500 ? ' (the watch ended)' : ''}`,
      ],
      ...[round(takeoverMs.p50, 0), round(takeoverMs.max, 0)],
    ]),
  )
  const second = markdownTable(
    ['candidates', 'the leader', 'n', 'ms: p50', 'p90', 'max'],
    handOvers.map(({ label, signal, ms }) => [
      label,
      signal,
      ms.n,
      round(ms.p50),
      round(ms.p90),
      round(ms.max),
    ]),
  )
  const third = markdownTable(
    ['one leader and 10 standbys, idle', 'elections', 'statements a second'],
    idle.map(({ label, elections, perSecond }) => [label, elections, round(perSecond)]),
  )
  process.stdout.write(
    `${table}\n\n${second}\n\n${third}\n\n${provenance(repeatable('bench:peers'), machine(), loads, at)}\n`,
  )
}
