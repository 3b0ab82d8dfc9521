// One candidate that uses Mandate or another library, with default settings. SIGTERM stops it and SIGUSR2 crashes it.
import { once } from 'node:events'
import { writeSync } from 'node:fs'
import { requireAlternative } from './alternatives.mjs'
import { now, sleep } from './figures.mjs'

const settings = JSON.parse(process.argv[2])
const say = (line) => writeSync(1, `${line}\n`)

/** Clients load and connect in the background, which must not take CPU time from the next trial. */
async function sayReadyWhenIdle() {
  // On a busy machine the process may never look idle.
  for (let check = 0; check < 20; check++) {
    const before = performance.eventLoopUtilization()
    await sleep(50)
    if (performance.eventLoopUtilization(before).utilization < 0.1) break
  }
  say('ready')
}

function beginWork(isLeading) {
  say('leading')
  if (settings.claimEveryMs === undefined) return
  setInterval(() => {
    // The clock is read first, so that a pause between the two lines cannot postdate a claim.
    const at = now()
    if (isLeading()) say(`claim ${at}`)
  }, settings.claimEveryMs)
}

function onStop(release) {
  process.on('SIGTERM', () => void release().then(() => process.exit()))
}

function connectRedis(url) {
  const { Redis } = requireAlternative('ioredis')
  return new Redis(url).on('error', () => undefined)
}

async function openBackend(store, options) {
  const { [store]: open } = await import(`mandate/${store}`)
  return open(options)
}

const libraries = {
  async mandate({ name, store, options, exclusivity, releaseOnExit }) {
    const { createElection, shutdownSignal } = await import('mandate')
    const backend = await openBackend(store, options)
    const election = createElection({ name, backend, exclusivity, releaseOnExit, logger: false })
    const work = async (leadership) => {
      beginWork(() => leadership.isValid())
      await once(leadership.signal, 'abort')
    }
    await backend.start()
    void sayReadyWhenIdle()
    await election.lead(work, { signal: shutdownSignal() })
    await election.close()
    await backend.close()
  },

  // It runs one job when it starts, and is idle from then on.
  async 'mandate jobs'({ name, store, options, releaseOnExit, id }) {
    const { createJobs } = await import('mandate/jobs')
    const backend = await openBackend(store, options)
    const jobs = createJobs({ name, backend, releaseOnExit, candidate: { id }, logger: false })
    onStop(() => jobs.close())
    await jobs.run(`start-${process.pid}`, new Date(), () => beginWork(() => true))
  },

  async 'minimal fenced lease'({ name, url }) {
    const { minimalLease } = await import('./minimal-lease.mjs')
    onStop(await minimalLease(url, name, beginWork))
    void sayReadyWhenIdle()
  },

  async pg_advisory_lock({ name, url }) {
    const { default: pg } = await import('pg')
    let isConnected = true
    const client = new pg.Client(url).on('error', () => (isConnected = false))
    await client.connect()
    onStop(() => client.end())
    void sayReadyWhenIdle()
    await client.query('SELECT pg_advisory_lock(hashtext($1))', [name])
    beginWork(() => isConnected)
  },

  async 'pg_advisory_lock with timeout'({ name, url }) {
    const { timedLock } = await import('./timed-lock.mjs')
    const { acquire, release } = await timedLock(url, name)
    onStop(release)
    void sayReadyWhenIdle()
    beginWork(await acquire())
  },

  async GET_LOCK({ name, url }) {
    const { createConnection } = await import('mysql2/promise')
    const connection = await createConnection(url)
    onStop(() => connection.end())
    void sayReadyWhenIdle()
    await connection.query('SELECT GET_LOCK(?, 3600)', [name])
    beginWork(() => true)
  },

  async 'redis-semaphore'({ name, url }) {
    const { Mutex } = requireAlternative('redis-semaphore')
    const mutex = new Mutex(connectRedis(url), name, { acquireTimeout: Infinity })
    onStop(() => mutex.release())
    void sayReadyWhenIdle()
    await mutex.acquire()
    beginWork(() => mutex.isAcquired)
  },

  // It has no default lease, so it gets that of the others on Redis.
  async redlock({ name, url }) {
    const { Redlock } = requireAlternative('@sesamecare-oss/redlock')
    const redlock = new Redlock([connectRedis(url)], { retryCount: -1 }).on('error', () => undefined)
    void sayReadyWhenIdle()
    await redlock.using([name], 10_000, async (signal) => {
      beginWork(() => !signal.aborted)
      await once(signal, 'abort')
    })
  },

  // It gets Mandate's lease of 5 s instead of its own 60 s.
  async etcd3({ name, url }) {
    const { Etcd3 } = requireAlternative('etcd3')
    const campaign = new Etcd3({ hosts: url }).election(name, 5).campaign(String(process.pid))
    let hasFailed = false
    campaign.on('error', () => (hasFailed = true))
    campaign.on('elected', () => beginWork(() => !hasFailed))
    void sayReadyWhenIdle()
  },
}

process.on('SIGUSR2', () => {
  throw new Error('a crash on request')
})
await libraries[settings.library](settings)
