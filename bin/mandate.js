#!/usr/bin/env node
import { existsSync, readFileSync } from 'node:fs'

const main = new URL('../lib/cli/main.js', import.meta.url)
const asksVersion = process.argv.length === 3 && ['--version', '-V'].includes(process.argv[2])

if (asksVersion) {
  const manifest = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'))
  process.stdout.write(`${manifest.version}\n`)
} else if (parseInt(process.versions.node) < 26) {
  process.stderr.write(`mandate: Node.js ${process.version} is not supported. Install 26 or newer.\n`)
  process.exitCode = 78
} else if (existsSync(main)) {
  await import(main.href)
} else {
  process.stderr.write('mandate: not built yet. Run `npm run build` first, then try again.\n')
  process.exitCode = 78
}
