// Run before the build when npm installs this folder into another project: that brings no development tools.
import { fileURLToPath } from 'node:url'

try {
  import.meta.resolve('typescript')
} catch {
  const folder = fileURLToPath(new URL('..', import.meta.url))
  // With --global, npm installs no tools in its temporary clone.
  const fix = folder.includes('_cacache')
    ? 'clone it, run `npm ci --include=dev && npm pack` there, and install the .tgz file'
    : `run \`npm ci --include=dev\` in ${folder}, then install it again`
  console.error(`mandate cannot be built yet: ${fix}`)
  process.exitCode = 1
}
