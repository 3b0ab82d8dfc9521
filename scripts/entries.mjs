// The public entry points. `exports` in package.json is the only list of them, and every tool reads it through this file.
import { readFileSync } from 'node:fs'

const manifest = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'))

/**
 * @typedef {object} Entry
 * @property {string} specifier what users import, such as `mandate/raft`
 * @property {string} module its path below src/ and lib/ without the extension, such as `backends/raft`
 * @property {string} source such as `src/backends/raft.ts`
 * @property {string[]} targets the files that `exports` names for it
 */

/** @type {readonly Entry[]} */
export const entries = Object.entries(manifest.exports)
  .filter(([, conditions]) => typeof conditions !== 'string')
  .map(([subpath, conditions]) => {
    const module = conditions.default.slice('./lib/'.length, -'.js'.length)
    return {
      specifier: subpath.replace(/^\./, manifest.name),
      module,
      source: `src/${module}.ts`,
      targets: Object.values(conditions),
    }
  })
