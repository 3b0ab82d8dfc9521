// Installs what steps need. It uses no npm package, so it can run beside `npm ci`.
import { spawnSync } from 'node:child_process'
import { fetchHistory, NO_HISTORY } from './history.mjs'
import { root } from './steps.mjs'

const succeeds = (file, ...args) => spawnSync(file, args, { cwd: root, stdio: 'inherit' }).status === 0

function isInstalled(name) {
  const { stdout } = spawnSync('dpkg-query', ['--show', '--showformat=${db:Status-Status}', name])
  return String(stdout) === 'installed'
}

/** Returns whether everything is there now. @param {readonly import('./steps.mjs').Step[]} steps */
export function install(steps) {
  const all = (key) => [...new Set(steps.flatMap((step) => step[key] ?? []))]
  const missing = all('packages').filter((name) => !isInstalled(name))
  const asRoot = process.getuid?.() === 0 ? [] : ['sudo']
  const apt = (...args) =>
    succeeds(...asRoot, 'env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', '-qq', ...args)
  const hasPackages =
    missing.length === 0 || (apt('update') && apt('install', '-y', '--no-install-recommends', ...missing))
  if (!hasPackages) console.error(`These Debian packages could not be installed: ${missing.join(' ')}`)
  const servers = all('servers')
  const hasServers = servers.length === 0 || succeeds(process.execPath, 'scripts/servers.mjs', ...servers)
  const hasCommits = !steps.some(({ needsHistory }) => needsHistory) || fetchHistory()
  if (!hasCommits) console.error(NO_HISTORY)
  return hasPackages && hasServers && hasCommits
}
