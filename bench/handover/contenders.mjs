// Who is measured on each store. After the events in `prompt` a successor leads at once; after those in `leased` it
// waits for a lease, which is Mandate's default on that store unless `leaseMs` is set.
// `command` starts one of the three candidates of an election.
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
const ENDS_WITH_CONNECTION = { prompt: ['stop', 'crash', 'kill'], leased: [] }

function mandate(label, { prompt, leased = [] }, settings) {
  const command = ({ store, url, name, voter }) =>
    nodeCandidate({
      library: 'mandate',
      store,
      name,
      options: voter ?? stores[store].options(url),
      ...settings,
    })
  return { label, prompt, leased, command }
}

const byDefault = mandate('Mandate', RELEASES_ON_STOP)
const releasing = mandate('Mandate, releaseOnExit', { prompt: ['crash'] }, { releaseOnExit: true })
const tokenMode = mandate('Mandate, token mode', { prompt: ['kill'] }, { exclusivity: 'token' })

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
  postgres: [
    byDefault,
    releasing,
    tokenMode,
    library('minimal fenced lease', { prompt: ['stop'], leased: [] }),
    library('pg_advisory_lock', ENDS_WITH_CONNECTION),
  ],
  mysql: [byDefault, releasing, library('GET_LOCK', ENDS_WITH_CONNECTION)],
  redis: [byDefault, releasing, library('redis-semaphore', RELEASES_ON_STOP)],
  etcd: [byDefault, { ...program('etcdctl elect', etcdctl), leaseMs: 60_000 }],
  raft: [byDefault, releasing, tokenMode],
  consul: [byDefault, program('consul lock', consulLock)],
  zookeeper: [byDefault, releasing, program('Curator LeaderLatch', curator, 3000)],
  kubernetes: [byDefault, program('client-go', clientGo)],
}
