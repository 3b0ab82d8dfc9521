// Who is measured on each store. After the events in `prompt` a successor leads at once; after those in `leased` it
// waits for a lease. `command` starts one of the three candidates of an election.
import { fileURLToPath } from 'node:url'
import { classPath } from '../../scripts/servers/zookeeper.mjs'
import { nodeCandidate } from '../harness/candidate.mjs'
import { installed } from '../servers/serve.mjs'
import { stores } from '../servers/stores.mjs'

export const events = {
  stop: { title: 'SIGTERM', signal: 'SIGTERM' },
  crash: { title: 'uncaught exception', signal: 'SIGUSR2' },
  kill: { title: 'kill -9', signal: 'SIGKILL' },
}

const RELEASES_ON_STOP = { prompt: ['stop'], leased: ['crash', 'kill'] }
const RELEASES_ON_EXIT = { prompt: ['stop', 'crash'], leased: ['kill'] }
const ENDS_WITH_CONNECTION = { prompt: ['stop', 'crash', 'kill'], leased: [] }

function mandate({ label = 'Mandate', prompt, leased, exclusivity, release }) {
  const command = ({ store, url, name, voter }) => {
    const options = voter ?? stores[store].options(url)
    return nodeCandidate({ library: 'mandate', store, name, options, exclusivity, release })
  }
  return { label, prompt, leased, release, command }
}

function tokenMode(release) {
  const label = `Mandate${release === undefined ? '' : ` ${release}`}, token mode`
  return mandate({ label, prompt: ['kill'], leased: [], exclusivity: 'token', release })
}

function library(label, { prompt, leased }) {
  return { label, prompt, leased, command: ({ url, name }) => nodeCandidate({ library: label, url, name }) }
}

function program(label, command, startMs = 100) {
  return { label, prompt: ['stop'], leased: ['kill'], command, startMs }
}

function etcdctl({ url, name }) {
  return [installed('etcd').programs.etcdctl, '--endpoints', url, 'elect', name, 'leading']
}

function consulLock({ url, name }) {
  return [
    installed('consul').programs.consul,
    'lock',
    `-http-addr=${url}`,
    name,
    'echo leading; exec sleep 60',
  ]
}

function curator({ url, name }) {
  const { java, jars } = installed('zookeeper').programs
  const source = fileURLToPath(new URL('../alternatives/CuratorLatch.java', import.meta.url))
  return [java, '-cp', classPath(jars, 'curator'), source, url, name]
}

function clientGo({ url, name }) {
  const { candidate } = installed('client-go').programs
  return [
    candidate,
    '-kubeconfig',
    url,
    '-ns',
    'default',
    '-lease',
    name,
    '-id',
    crypto.randomUUID(),
    '-release',
  ]
}

export const contenders = {
  postgres: [mandate(RELEASES_ON_EXIT), tokenMode(), library('pg_advisory_lock', ENDS_WITH_CONNECTION)],
  mysql: [mandate(RELEASES_ON_EXIT), library('GET_LOCK', ENDS_WITH_CONNECTION)],
  redis: [mandate(RELEASES_ON_EXIT), library('redis-semaphore', RELEASES_ON_STOP)],
  etcd: [mandate(RELEASES_ON_STOP), program('etcdctl elect', etcdctl)],
  raft: [mandate(RELEASES_ON_EXIT), tokenMode(), tokenMode('0.1.0')],
  consul: [mandate(RELEASES_ON_STOP), program('consul lock', consulLock)],
  zookeeper: [mandate(RELEASES_ON_EXIT), program('Curator LeaderLatch', curator, 3000)],
  kubernetes: [mandate(RELEASES_ON_STOP), program('client-go', clientGo)],
}
