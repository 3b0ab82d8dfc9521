// Programs of conda-forge, fetched by micromamba, where this machine has it. Each is a folder of its own, outside of all environments
// that the user has.
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fetchOnce, unpacked } from './cached.mjs'
import { onPath } from './on-path.mjs'

const FETCH_MS = 300_000

/**
 * @param {object} server
 * @param {string} server.name
 * @param {string} server.wanted a package with its version, such as `mongodb=8.3`. A program that needs the path of its folder
 *   has its whole version here
 * @param {Readonly<Record<string, string>>} server.programs what tests start, by name: a path in the folder
 * @param {(folder: string) => void} [server.prepare] called once, with the folder that was fetched
 * @param {string} [server.insteadOf]
 * @param {boolean} [server.onRequest]
 * @returns {import('../servers.mjs').ServerKind}
 */
export function condaServer({ name, wanted, programs, prepare = () => undefined, ...rest }) {
  const inFolder = ({ folder, version }) => {
    const paths = Object.entries(programs).map(([program, path]) => [program, join(folder, path)])
    return { name, version, from: folder, programs: Object.fromEntries(paths) }
  }
  return {
    name,
    ...rest,
    // Few machines have micromamba: without the server its tests are left out.
    obtainable: () => false,
    find({ cache }) {
      const found = unpacked({ name, into: cache })
      return found === undefined ? undefined : inFolder(found)
    },
    fetch({ cache }) {
      if (onPath('micromamba') === undefined) throw new Error('this machine has no micromamba')
      return inFolder(
        fetchOnce({ name, into: cache }, (work) => {
          const root = join(work, 'root')
          const [, wholeVersion] = wanted.split('=')
          const version = install(wanted, {
            root,
            work,
            home: join(resolve(cache), `${name}-${wholeVersion}`),
          })
          prepare(root)
          return { root, version }
        }),
      )
    },
    byHand: `put micromamba on PATH, which fetches ${wanted} from conda-forge`,
  }
}

/** Installs into `root`, which is moved to `home` later. Returns the version. */
function install(wanted, { root, work, home }) {
  const folders = ['--root-prefix', join(work, 'packages'), '--prefix', root, '--relocate-prefix', home]
  const options = ['--yes', '--quiet', ...folders]
  const channel = ['--override-channels', '--channel', 'conda-forge']
  execFileSync('micromamba', ['create', ...options, ...channel, wanted], {
    stdio: ['ignore', 'ignore', 'inherit'],
    timeout: FETCH_MS,
  })
  const [name] = wanted.split('=')
  // NAME-VERSION-BUILD.json
  const record = readdirSync(join(root, 'conda-meta')).find((file) => file.startsWith(`${name}-`))
  const version = record?.slice(`${name}-`.length).split('-')[0]
  if (version === undefined) throw new Error(`micromamba installed no ${name}`)
  return version
}

/** With the folder of a new database, because making one takes ten seconds. */
const mysql = (version, rest = {}) =>
  condaServer({
    name: `mysql${version}`,
    insteadOf: 'mariadb',
    wanted: `mysql-server=${version}`,
    programs: { mysqld: 'bin/mysqld', data: 'data' },
    prepare: (folder) => {
      mkdirSync(join(folder, 'data'))
      const isRoot = process.getuid?.() === 0
      const options = [
        '--no-defaults',
        ...(isRoot ? ['--user=root'] : []),
        '--innodb-redo-log-capacity=8M',
        '--innodb-doublewrite=OFF',
      ]
      const data = ['--initialize-insecure', `--datadir=${join(folder, 'data')}`]
      execFileSync(join(folder, 'bin/mysqld'), [...options, ...data], { stdio: 'ignore', timeout: FETCH_MS })
    },
    ...rest,
  })
const onRequest = true
const redis = (name, wanted, program) =>
  condaServer({ name, wanted, programs: { redis: `bin/${program}` }, insteadOf: 'redis', onRequest })

export const condaServers = [
  condaServer({ name: 'mongodb', wanted: 'mongodb=8.3', programs: { mongod: 'bin/mongod' } }),
  condaServer({
    name: 'actionlint',
    wanted: 'actionlint=1',
    programs: { actionlint: 'bin/actionlint' },
    onRequest,
  }),
  mysql('8.4', { onRequest }),
  mysql('8.0', { onRequest }),
  mysql('9', { onRequest }),
  redis('redis8', 'redis-server=8', 'redis-server'),
  redis('valkey9', 'valkey-server=9', 'valkey-server'),
  condaServer({
    name: 'postgres18',
    wanted: 'postgresql=18.6',
    programs: { initdb: 'bin/initdb', postgres: 'bin/postgres' },
    insteadOf: 'postgres',
    onRequest,
  }),
]
