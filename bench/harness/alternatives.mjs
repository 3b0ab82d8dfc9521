// The other libraries that the benchmarks compare with. They are installed apart from the project's own dependencies.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

const alternatives = new URL('../alternatives/', import.meta.url)
const manifestIn = (folder) => JSON.parse(readFileSync(new URL('package.json', folder), 'utf8'))
const npm = (cwd, ...args) => execFileSync('npm', args, { cwd, stdio: ['ignore', 2, 2] })

export const requireAlternative = createRequire(alternatives)

export const versionOf = (name) => manifestIn(alternatives).dependencies[name]

export const withVersion = (name) => `${name} ${versionOf(name)}`

export function installAlternatives() {
  const isInstalled = ([name, version]) => {
    const folder = new URL(`node_modules/${name}/`, alternatives)
    return existsSync(folder) && manifestIn(folder).version === version
  }
  if (Object.entries(manifestIn(alternatives).dependencies).every(isInstalled)) return
  npm(alternatives, 'install', '--no-audit', '--no-fund', '--no-package-lock', '--ignore-scripts')
}
