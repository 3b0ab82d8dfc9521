// Folders of fetched programs: `.cache/servers/NAME-VERSION`. A folder under that name is complete.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

const checkout = fileURLToPath(new URL('../..', import.meta.url))

/**
 * The folder that servers are fetched into. When root runs the tests, they start the databases as `nobody`. That user
 * cannot run a program below a private folder such as /root, so the servers of such a checkout are kept outside it.
 */
export const cache =
  process.getuid?.() === 0 && !othersCanEnter(checkout)
    ? '/var/cache/mandate-servers'
    : join(checkout, '.cache/servers')

/** @param {string} folder @returns {boolean} */
function othersCanEnter(folder) {
  const parent = dirname(folder)
  return (statSync(folder).mode & 0o001) !== 0 && (parent === folder || othersCanEnter(parent))
}

/**
 * The newest version that was fetched under this name.
 *
 * @param {{ name: string, into: string }} wanted
 * @returns {{ folder: string, version: string } | undefined}
 */
export function unpacked({ name, into }) {
  if (!existsSync(into)) return undefined
  const versions = readdirSync(into)
    .filter((entry) => entry.startsWith(`${name}-`) && /^\d/.test(entry.slice(name.length + 1)))
    .map((entry) => entry.slice(name.length + 1))
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  const version = versions.at(-1)
  return version === undefined ? undefined : { folder: join(resolve(into), `${name}-${version}`), version }
}

/**
 * Calls `fetch` with a temporary folder, and gives the folder `root` that it makes there its final name. Two processes may
 * fetch the same at once.
 *
 * @param {{ name: string, into: string }} wanted
 * @param {(work: string) => { root: string, version: string }} fetch
 * @returns {{ folder: string, version: string }}
 */
export function fetchOnce({ name, into }, fetch) {
  const found = unpacked({ name, into })
  if (found !== undefined) return found
  mkdirSync(into, { recursive: true })
  const work = mkdtempSync(join(resolve(into), `.fetch-${name}-`))
  try {
    const { root, version } = fetch(work)
    const folder = join(resolve(into), `${name}-${version}`)
    try {
      renameSync(root, folder)
    } catch (error) {
      // Another process was faster.
      if (!existsSync(folder)) throw error
    }
    return { folder, version }
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}
