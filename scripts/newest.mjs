// Tries the manual with the clients and ORMs that npm installs today. Its result can change without a commit, so only the
// nightly step `newest` runs it. `node scripts/newest.mjs Prisma redis` runs only the checks with one of these words.
import { spawnSync } from 'node:child_process'
import { delimiter, join } from 'node:path'
import { npmInstall, project, root } from './matrix/runner.mjs'

// The newest clients need a current Node.js, which can also load the test servers from their TypeScript sources.
const home = project('node')
await npmInstall(home, '--no-bin-links', `node@npm:node-${process.platform}-${process.arch}@latest`)
const bin = join(home, 'node_modules/node/bin')
const env = { ...process.env, PATH: `${bin}${delimiter}${process.env.PATH}` }
const args = [join(root, 'scripts/newest/checks.mjs'), ...process.argv.slice(2)]
process.exitCode = spawnSync(join(bin, 'node'), args, { env, stdio: 'inherit' }).status ?? 1
