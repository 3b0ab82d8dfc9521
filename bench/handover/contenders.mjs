// Who is measured on each store. After the events in `prompt` a successor leads at once; after those in `leased` it
// waits for a lease, which is Mandate's default on that store unless `leaseMs` is set.
// `command` starts one of the three candidates of an election.
import { withVersion } from '../harness/alternatives.mjs'
import { nodeCandidate } from '../harness/candidate.mjs'
import { stores } from '../servers/stores.mjs'
import { clientGo, consulLock, curator, etcdctl } from './programs.mjs'

export const events = {
  stop: { title: 'SIGTERM', signal: 'SIGTERM' },
  crash: { title: 'uncaught exception', signal: 'SIGUSR2' },
  kill: { title: 'kill -9', signal: 'SIGKILL' },
}

const RELEASES_ON_STOP = { prompt: ['stop'], leased: ['crash', 'kill'] }
const ENDS_WITH_CONNECTION = { prompt: ['stop', 'crash', 'kill'] }
const WITHOUT_LEASE = { ...ENDS_WITH_CONNECTION, leaseMs: undefined }

function mandate(label, traits, settings) {
  const command = ({ store, url, name, voter }) =>
    nodeCandidate({
      library: 'mandate',
      store,
      name,
      options: voter ?? stores[store].options(url),
      ...settings,
    })
  return () => ({ label, command, ...traits })
}

const byDefault = mandate('Mandate', RELEASES_ON_STOP)
const releasing = mandate('Mandate, releaseOnExit', { prompt: ['crash'] }, { releaseOnExit: true })
const tokenMode = (...prompt) => mandate('Mandate, token mode', { prompt }, { exclusivity: 'token' })

function library(label, traits) {
  const command = ({ url, name }) => nodeCandidate({ library: label, url, name })
  return () => ({ label, command, ...traits })
}

const program = (find) => () => ({ prompt: ['stop'], leased: ['kill'], ...find() })

/** Each function describes a contender, or throws if it is not installed. */
export const contenders = {
  postgres: [
    byDefault,
    releasing,
    tokenMode('stop', 'kill'),
    library('minimal fenced lease', { prompt: ['stop'] }),
    library('pg_advisory_lock', WITHOUT_LEASE),
    library('pg_advisory_lock with timeout', ENDS_WITH_CONNECTION),
  ],
  mysql: [byDefault, releasing, library('GET_LOCK', WITHOUT_LEASE)],
  redis: [
    byDefault,
    releasing,
    library('redis-semaphore', { ...RELEASES_ON_STOP, label: withVersion('redis-semaphore') }),
  ],
  kubernetes: [byDefault, program(clientGo)],
  etcd: [byDefault, program(etcdctl)],
  consul: [byDefault, program(consulLock)],
  zookeeper: [byDefault, releasing, program(curator)],
  raft: [byDefault, releasing, tokenMode('kill')],
}
