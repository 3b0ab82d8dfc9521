// `npm run servers [etcd …] [--json]`: finds the real servers that tests use, on PATH or in .cache/servers, or fetches them
// there from Debian or conda-forge. Needs no root and installs nothing. Tests use what this left, see test/servers/.
// `--missing NAME …` only prints which of these are not here.
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { cache } from './servers/cached.mjs'
import { clientGo } from './servers/client-go.mjs'
import { condaServers } from './servers/conda.mjs'
import { consul } from './servers/consul.mjs'
import { etcd } from './servers/etcd.mjs'
import { etcd3 } from './servers/etcd3.mjs'
import { mariadb } from './servers/mariadb.mjs'
import { pgbouncer } from './servers/pgbouncer.mjs'
import { postgres } from './servers/postgres.mjs'
import { redis } from './servers/redis.mjs'
import { kubernetes } from './servers/kubernetes.mjs'
import { zookeeper } from './servers/zookeeper.mjs'

/**
 * @typedef {object} FoundServer
 * @property {string} name
 * @property {string} version
 * @property {string} from `PATH`, or the folder it was unpacked into
 * @property {Readonly<Record<string, string>>} programs what tests start, by name: a path, or a Java class path
 *
 * @typedef {object} ServerKind
 * @property {string} name
 * @property {(where: { cache: string }) => FoundServer | undefined} find looks only; fast, for every test run asks
 * @property {(where: { cache: string }) => FoundServer} fetch throws where it cannot
 * @property {string} byHand what to do where nothing can be fetched
 * @property {() => boolean} [obtainable] false where neither this machine nor any package source has it; default: true
 * @property {string} [insteadOf] the server whose tests run again with this one, as a vitest project of its name
 * @property {boolean} [onRequest] true: is fetched only when it is named
 */

/** One line a server; its file is in scripts/servers/. @type {readonly ServerKind[]} */
const kinds = [
  etcd,
  etcd3,
  consul,
  zookeeper,
  kubernetes,
  clientGo,
  postgres,
  pgbouncer,
  redis,
  mariadb,
  ...condaServers,
]

export const serverNames = kinds.filter(({ onRequest }) => !onRequest).map(({ name }) => name)

/** What is there now, or the other server that TEST_SERVER names. @param {string} name @returns {FoundServer | undefined} */
export function findServer(name) {
  const other = kinds.find((kind) => kind.insteadOf === name && kind.name === process.env['TEST_SERVER'])
  return (other ?? kinds.find((kind) => kind.name === name))?.find({ cache })
}

/** Of `serverNames` those that this machine can have; only these may be required. @returns {readonly string[]} */
export function obtainableServers() {
  return kinds
    .filter((kind) => kind.onRequest !== true && (kind.obtainable?.() ?? true))
    .map(({ name }) => name)
}

/** The servers that are here and run the tests of another one. */
export function otherServers() {
  return kinds.filter((kind) => kind.insteadOf !== undefined && kind.find({ cache }) !== undefined)
}

function main(args) {
  if (args[0] === '--missing') return printMissing(args.slice(1))
  const json = args.includes('--json')
  const asked = args.filter((arg) => arg !== '--json')
  const known = kinds.map(({ name }) => name)
  const unknown = asked.filter((name) => !known.includes(name))
  if (unknown.length > 0) {
    console.error(`No such server: ${unknown.join(', ')}. Known: ${known.join(', ')}`)
    return 64
  }
  let failed = 0
  const found = []
  for (const kind of kinds) {
    if (asked.length > 0 ? !asked.includes(kind.name) : kind.onRequest === true) continue
    try {
      const server = kind.find({ cache }) ?? kind.fetch({ cache })
      found.push(server)
      if (!json) emit(server)
    } catch (error) {
      if (asked.length > 0 || (kind.obtainable?.() ?? true)) failed++
      const reason = error instanceof Error ? error.message : String(error)
      console.error(`${kind.name}: ${reason}\n  by hand: ${kind.byHand}`)
    }
  }
  if (json) console.log(JSON.stringify(found, null, 2))
  return failed > 0 ? 1 : 0
}

function printMissing(names) {
  console.log(names.filter((name) => findServer(name) === undefined).join(' '))
  return 0
}

function emit({ name, version, from, programs }) {
  console.log(`${name} ${version} (${from === 'PATH' ? 'on PATH' : 'fetched'})`)
  for (const [program, path] of Object.entries(programs)) console.log(`  ${program.padEnd(10)} ${path}`)
}

if (process.argv[1] !== undefined && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  process.exitCode = main(process.argv.slice(2))
}
