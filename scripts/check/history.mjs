// The commits of the earlier releases, which the tests in test/upgrade/ build.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './steps.mjs'

const FETCH_MS = 300_000

/** By version, the oldest first. @type {Readonly<Record<string, string>>} */
export const releaseCommits = JSON.parse(readFileSync(join(root, 'test/upgrade/releases.json'), 'utf8'))

export const NO_HISTORY =
  'this clone lacks the commits of earlier releases; run `git fetch --unshallow`, or clone it with its history'

const git = (args, options) => spawnSync('git', args, { cwd: root, ...options }).status === 0

export const hasHistory = () =>
  Object.values(releaseCommits).every((commit) => git(['cat-file', '-e', commit]))

/** Completes a shallow clone from its own remote. Returns whether the history is there now. */
export function fetchHistory() {
  if (hasHistory()) return true
  const env = { ...process.env, GIT_TERMINAL_PROMPT: '0' }
  git(['fetch', '--quiet', '--unshallow'], {
    env,
    stdio: ['ignore', 'inherit', 'inherit'],
    timeout: FETCH_MS,
  })
  return hasHistory()
}
