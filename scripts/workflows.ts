// Checks the workflows in .github/ with actionlint, because a mistake in release.yml would otherwise show only after a tag.
import { spawnSync } from 'node:child_process'
import { root } from './check/steps.mjs'
import { findServer } from './servers.mjs'

const actionlint = findServer('actionlint')?.programs['actionlint']
if (actionlint === undefined) throw new Error('actionlint is missing: run `npm run servers actionlint`')
process.exitCode = spawnSync(actionlint, { cwd: root, stdio: 'inherit' }).status ?? 1
