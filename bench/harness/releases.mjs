// The code under test: this checkout, earlier releases from the git history, and other libraries.
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'

const COMMITS = { '0.1.0': 'f537ad8', '0.2.0': '1136c52a' }
const root = new URL('../../', import.meta.url)
const alternatives = new URL('bench/alternatives/', root)
const folderOf = (release) => new URL(`.cache/releases/${release}/`, root)
const manifestIn = (folder) => JSON.parse(readFileSync(new URL('package.json', folder), 'utf8'))
const npm = (cwd, ...args) => execFileSync('npm', args, { cwd, stdio: ['ignore', 2, 2] })

export const requireAlternative = createRequire(alternatives)
export const isBuilt = (release) => existsSync(new URL('built', folderOf(release)))

/** Election options that turn logging off. The first release had no logger. */
export const withoutLogs = (release) => (release === '0.1.0' ? {} : { logger: false })

/** Imports an entry such as `./raft` from a release, or by default from this checkout. */
export function importMandate(entry, release) {
  const folder = release === undefined ? root : folderOf(release)
  return import(new URL(manifestIn(folder).exports[entry].default, folder).href)
}

/** The release finds its compiler and its dependencies in this checkout's node_modules. */
export function buildRelease(release) {
  if (isBuilt(release)) return
  const cwd = folderOf(release)
  rmSync(cwd, { recursive: true, force: true })
  mkdirSync(cwd, { recursive: true })
  const input = execFileSync('git', ['archive', COMMITS[release]], { cwd: root, maxBuffer: Infinity })
  execFileSync('tar', ['-xf', '-'], { cwd, input })
  npm(cwd, 'run', 'build')
  writeFileSync(new URL('built', cwd), '')
}

export function installAlternatives() {
  const isInstalled = ([name, version]) => {
    const folder = new URL(`node_modules/${name}/`, alternatives)
    return existsSync(folder) && manifestIn(folder).version === version
  }
  if (Object.entries(manifestIn(alternatives).dependencies).every(isInstalled)) return
  npm(alternatives, 'install', '--no-audit', '--no-fund', '--no-package-lock', '--ignore-scripts')
}
