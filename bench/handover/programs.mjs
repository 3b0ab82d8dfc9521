// The peers that are not written for Node.js. Each function throws if its program is not installed. A program that
// prints no `ready` has a `startMs`, and one that polls has the longest interval between two polls as `pollMs`.
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { delimiter } from 'node:path'
import { fileURLToPath } from 'node:url'
import { classPath } from '../../scripts/servers/zookeeper.mjs'
import { temporaryFolder } from '../harness/processes.mjs'
import { installed } from '../servers/serve.mjs'

const START_MS = 100

/** Leaves out the revision of a Debian package, and a version that is unknown. */
const labelOf = (name, version = '') => [name, ...(/\d+(?:\.\d+)+/.exec(version) ?? [])].join(' ')

export function etcdctl() {
  const { programs, version } = installed('etcd')
  return {
    label: labelOf('etcdctl elect', version),
    leaseMs: 60_000,
    startMs: START_MS,
    command: ({ url, name }) => [programs.etcdctl, '--endpoints', url, 'elect', name, 'leading'],
  }
}

export function consulLock() {
  const { programs, version } = installed('consul')
  const work = 'echo leading; exec sleep 600'
  return {
    label: labelOf('consul lock', version),
    leaseMs: 15_000,
    startMs: START_MS,
    command: ({ url, name }) => [programs.consul, 'lock', `-http-addr=${url}`, name, work],
  }
}

export function curator() {
  const { java, javac, jars } = installed('zookeeper').programs
  const source = fileURLToPath(new URL('../alternatives/CuratorLatch.java', import.meta.url))
  const classes = temporaryFolder()
  const path = [classes, classPath(jars, 'curator')].join(delimiter)
  execFileSync(javac, ['-cp', path, '-d', classes, source])
  const jar = readdirSync(jars).find((file) => /^curator-recipes-\d/.test(file))
  return {
    label: labelOf('Curator', jar),
    leaseMs: 4000,
    command: ({ url, name }) => [java, '-cp', path, 'CuratorLatch', url, name],
  }
}

export function clientGo() {
  const { candidate } = installed('client-go').programs
  // Go records the dependencies in a program that was built as a module.
  const built = /dep\tk8s\.io\/client-go\t(\S+)/.exec(readFileSync(candidate, 'latin1'))?.[1]
  const options = () => ['-ns', 'default', '-id', crypto.randomUUID(), '-release']
  return {
    label: labelOf('client-go', built ?? process.env['CLIENT_GO_VERSION']),
    leaseMs: 15_000,
    startMs: START_MS,
    // Its RetryPeriod is 2 s, to which it adds a jitter of up to 120%.
    pollMs: 4400,
    command: ({ url, name }) => [candidate, '-kubeconfig', url, '-lease', name, ...options()],
  }
}
