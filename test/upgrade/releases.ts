/** The releases in `releases.json`, each built from its commit with the checkout's `node_modules`. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { hasHistory, NO_HISTORY, releaseCommits } from '../../scripts/check/history.mjs'
import { root } from '../../scripts/check/steps.mjs'
import { compareVersions } from './versions.ts'

const execute = promisify(execFile)
const versions = Object.keys(releaseCommits).toSorted(compareVersions)

export const previousVersion = versions.at(-1)!

/** The promises of docs/reference/stability.md hold from this release on. */
export const firstPromised = '1.0.0-rc.3'

/** The two ends of the releases whose programs, scripts and replicas have to work with the checkout. */
export const promisedVersions = [...new Set([firstPromised, previousVersion])].toSorted(compareVersions)

/** The checkout stands in for the first promised release until that has a commit. */
export const isCheckout = (version: string): boolean =>
  version === firstPromised && !versions.includes(version)

/** The previous release, or all with `MANDATE_RELEASES=all`. */
export const testedVersions = process.env['MANDATE_RELEASES'] === 'all' ? versions : [previousVersion]

/** The first release with each feature. `controls` came together with retries and the history of runs. */
const SINCE = {
  databases: '0.2.0',
  snapshots: '0.2.0',
  schedules: '0.2.0',
  jobs: '0.3.0',
  spreads: '0.3.0',
  controls: '0.4.0',
  dismissals: '0.5.0',
  intervals: '0.6.0',
  retryRequests: '0.11.0',
  stopReasons: '0.11.0',
  endedSchedules: '0.11.0',
  fullLists: '0.11.0',
  spreadDismissals: '0.11.0',
  spreadNames: '0.12.0',
  applications: '0.13.0',
  progress: '0.13.0',
  locks: '0.13.0',
  reports: '1.0.0-rc.2',
}

export function has(version: string, feature: keyof typeof SINCE): boolean {
  return compareVersions(version, SINCE[feature]) >= 0
}

/** A built package. */
export interface Build {
  readonly name: string
  readonly folder: string
}

export const checkout: Build = { name: 'checkout', folder: root }

/** Builds the release in `.cache/`, unless an earlier run has done so. */
export async function built(version: string): Promise<Build> {
  if (isCheckout(version)) return { name: version, folder: root }
  const commit = releaseCommits[version]
  if (commit === undefined) throw new Error(`releases.json does not list ${version}`)
  const cache = join(root, '.cache/releases')
  const folder = join(cache, commit)
  if (existsSync(folder)) return { name: version, folder }
  if (!hasHistory()) throw new Error(NO_HISTORY)
  mkdirSync(cache, { recursive: true })
  const cwd = mkdtempSync(join(cache, 'building-'))
  try {
    await execute('git', ['archive', '--output', join(cwd, 'source.tar'), commit], { cwd: root })
    await execute('tar', ['-xf', 'source.tar'], { cwd })
    rmSync(join(cwd, 'source.tar'))
    symlinkSync('../../../node_modules', join(cwd, 'node_modules'))
    // The release was type-checked with the libraries of its time, whose types have changed since.
    const { scripts } = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8')) as {
      scripts: { build: string }
    }
    const unchecked = scripts.build.replace('tsc ', 'tsc --noCheck ')
    await execute('npm', ['exec', '--call', unchecked], { cwd }).catch(
      (error: Error & { stdout: string }) => {
        throw new Error(`${version} does not build: ${error.message}${error.stdout}`)
      },
    )
    renameSync(cwd, folder)
  } catch (error) {
    // Another test file may have built it meanwhile.
    if (!existsSync(folder)) throw error
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
  return { name: version, folder }
}
