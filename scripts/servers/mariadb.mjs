// MariaDB: its server, and the folder with the SQL file that makes the tables of a new one.
import { execFile, spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { unpacked } from './cached.mjs'
import { debianPackages } from './debian.mjs'
import { onPath } from './on-path.mjs'

const name = 'mariadb'
/** The server, and its libraries that a machine may not have. */
const packages = ['mariadb-server-core', 'libaio1', 'libnuma1', 'liburing2', 'libpcre2-8-0', 'libsystemd0']

/** @type {import('../servers.mjs').ServerKind} */
export const mariadb = {
  name,
  find({ cache }) {
    const mariadbd = onPath('mariadbd') ?? ['/usr/sbin/mariadbd'].find(existsSync)
    const share = ['/usr/share/mysql', '/usr/share/mariadb'].find((each) =>
      existsSync(join(each, 'mysql_system_tables.sql')),
    )
    if (mariadbd !== undefined && share !== undefined)
      return { name, version: versionOf(mariadbd), from: 'PATH', programs: { mariadbd, share } }
    const found = unpacked({ name, into: cache })
    return found === undefined ? undefined : fetched(found)
  },
  fetch({ cache }) {
    return fetched(debianPackages({ name, suite: 'bookworm', packages, into: cache }))
  },
  byHand: 'install it: `apt-get install mariadb-server`; its server need not run',
}

/**
 * Creates a database `app` and its user `mandate` in an empty folder, which `options` name.
 *
 * @param {import('../servers.mjs').FoundServer} found
 * @param {{ options: readonly string[], cwd: string, uid?: number, gid?: number }} how
 * @returns {Promise<{ program: string, args: readonly string[], env: Readonly<Record<string, string>> }>}
 *   the command that serves it
 */
export async function newMariadb({ programs }, { options, ...how }) {
  const { mariadbd = '', share = '', libraries } = programs
  const env = libraries === undefined ? {} : { LD_LIBRARY_PATH: libraries }
  const files = [`--lc-messages-dir=${share}`, `--character-sets-dir=${join(share, 'charsets')}`]
  const args = [...options, ...files, '--innodb-log-file-size=8M']
  // Each line is a statement.
  const input = `CREATE DATABASE mysql;\nUSE mysql;\n${readFileSync(join(share, 'mysql_system_tables.sql'), 'utf8')}
INSERT INTO global_priv VALUES ('%', 'mandate', '{"access":18446744073709551615}');
CREATE DATABASE app;\n`
  const created = promisify(execFile)(mariadbd, [...args, '--bootstrap'], {
    ...how,
    env: { ...process.env, ...env },
  })
  // If the server ends before it has read all, `created` rejects with its output.
  created.child.stdin?.on('error', () => undefined).end(input)
  await created
  return { program: mariadbd, args, env }
}

/** @returns {import('../servers.mjs').FoundServer} */
function fetched({ folder, version }) {
  const libraries = join(folder, 'usr/lib')
  const triple = readdirSync(libraries).find((each) => each.includes('-linux-')) ?? ''
  const programs = {
    mariadbd: join(folder, 'usr/sbin/mariadbd'),
    share: join(folder, 'usr/share/mysql'),
    libraries: join(libraries, triple),
  }
  return { name, version, from: folder, programs }
}

function versionOf(program) {
  const { stdout } = spawnSync(program, ['--version'], { encoding: 'utf8', timeout: 10_000 })
  return /Ver (\d+(?:\.\d+)*)/.exec(stdout ?? '')?.[1] ?? '0'
}
