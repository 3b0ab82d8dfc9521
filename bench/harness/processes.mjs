// Ports, folders and worker processes. bench/main.mjs removes whatever a benchmark leaves behind.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { now, sleep } from './figures.mjs'

export const temporaryFolder = () => mkdtempSync(join(tmpdir(), 'mandate-'))

export async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => server.address().port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

/** The options of the three voters of a new Raft cluster. */
export async function raftVoters() {
  const ports = await freePorts(3)
  const peers = Object.fromEntries(ports.map((port, index) => [`v${index}`, `127.0.0.1:${port}`]))
  return Object.keys(peers).map((self) => ({ self, peers, dataDir: temporaryFolder() }))
}

/** Polls until `check` returns something truthy, and resolves with that. */
export async function until(check, what, patienceMs = 30_000) {
  for (const endMs = now() + patienceMs; now() < endMs; await sleep(20)) {
    const found = await check()
    if (found) return found
  }
  throw new Error(`waited ${patienceMs} ms for ${what}`)
}

/** Starts a script that calls `serveTasks`. Ask it for one task at a time. */
export async function startWorker(script, settings = {}) {
  const child = fork(script, [JSON.stringify(settings)], { execArgv: ['--expose-gc'] })
  const exited = once(child, 'exit').then(([code]) => [{ error: `a worker exited with ${code}` }])
  async function answer() {
    const [{ result, error }] = await Promise.race([once(child, 'message'), exited])
    if (error !== undefined) throw new Error(error)
    return result
  }
  await answer()
  return {
    ask: (task, options = {}) => {
      child.send({ task, options })
      return answer()
    },
    kill: async () => {
      child.kill('SIGKILL')
      await exited
    },
  }
}

export function serveTasks(own) {
  const tasks = { usage, heap, ...own }
  process.on('disconnect', () => process.exit())
  process.on('message', ({ task, options }) => {
    tasks[task](options).then(
      (result) => process.send({ result }),
      (error) => process.send({ error: String(error) }),
    )
  })
  process.send({})
}

async function usage() {
  const { user, system } = process.cpuUsage()
  return { at: now(), cpuMs: (user + system) / 1000 }
}

async function heap() {
  globalThis.gc()
  return { bytes: process.memoryUsage().heapUsed }
}

/** The CPU use of the busiest worker during the next `ms`, in percent of a core. */
export async function busiestPercent(workers, ms) {
  const usages = () => Promise.all(workers.map(({ ask }) => ask('usage')))
  const before = await usages()
  await sleep(ms)
  const after = await usages()
  return Math.max(...after.map(({ at, cpuMs }, i) => (100 * (cpuMs - before[i].cpuMs)) / (at - before[i].at)))
}
