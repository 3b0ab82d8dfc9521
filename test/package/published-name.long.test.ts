/** Installs the tarball for npm with the commands of "The first publication", from a registry on this machine. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { root } from '../../scripts/check/steps.mjs'
import { entries } from '../../scripts/entries.mjs'
import { packForNpm } from '../../scripts/pack-for-npm.ts'
import { version } from '../../src/version.ts'

const NAME = '@owner/mandate'
const COMMAND = 'npx --no -- mandate run job --backend memory:// -- echo ran'
const home = mkdtempSync(join(tmpdir(), 'mandate-published-'))
const tarball = join(home, 'npm.tgz')
const guide = readFileSync(join(root, 'RELEASING.md'), 'utf8')
const requests: string[] = []

/** It also has another `mandate`. Neither lists dependencies, because the projects find those of the checkout. */
const registry = createServer(({ url = '' }, response) => {
  const name = decodeURIComponent(url.slice(1))
  requests.push(name)
  if (name.endsWith('.tgz')) return void response.end(readFileSync(tarball))
  const only = {
    name,
    version,
    bin: { mandate: 'bin/mandate.js' },
    dist: { tarball: `${address()}${name}.tgz` },
  }
  response.setHeader('content-type', 'application/json')
  response.end(JSON.stringify({ name, 'dist-tags': { latest: version }, versions: { [version]: only } }))
})
const address = () => `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`

beforeAll(async () => {
  packForNpm(NAME, tarball)
  symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'))
  await once(registry.listen(0, '127.0.0.1'), 'listening')
})
afterAll(() => {
  registry.close()
  rmSync(home, { recursive: true })
})

/** Returns a function that runs a command line in a new project. */
function project(name: string) {
  const cwd = join(home, name)
  mkdirSync(cwd)
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }')
  const settings = { registry: address(), cache: join(cwd, 'cache'), audit: false, 'update-notifier': false }
  writeFileSync(
    join(cwd, '.npmrc'),
    Object.entries(settings)
      .map((pair) => pair.join('='))
      .join('\n'),
  )
  requests.length = 0
  const env = { PATH: process.env['PATH'], HOME: cwd, npm_config_prefix: join(cwd, 'global') }
  return async (line: string) => (await promisify(execFile)('sh', ['-c', line], { cwd, env })).stdout
}

const programFor = (name: string) => `node --input-type=module <<'END'
  ${entries.map(({ specifier }) => `import '${specifier.replace('mandate', name)}'`).join('\n')}
  import { createMandate } from '${name}'
  import { memory } from '${name}/memory'
  await using shop = createMandate({ name: 'shop', backend: memory() })
  console.log(await shop.lock('import', (lock) => lock.toJSON().lock), (await shop.status()).ok)
END`

it('the package runs under its own name', async () => {
  const run = project('own')
  await run(`npm install ${NAME}`)
  expect(await run(programFor(NAME))).toBe('import true\n')
  expect(await run('npx --no -- mandate --version')).toContain(version)
  expect(await run(COMMAND)).toBe('ran\n')
})

it('the printed commands install and upgrade it as `mandate`, and never ask for the other package', async () => {
  const run = project('alias')
  const lines = guide.match(/^npm (install|update) mandate\S*/gm) ?? []
  expect(lines).toHaveLength(3)
  for (const line of lines) await run(line.replace('OWNER', 'owner'))
  expect(await run(programFor('mandate'))).toBe('import true\n')
  expect(await run(COMMAND)).toBe('ran\n')
  expect(new Set(requests)).toEqual(new Set([NAME, `${NAME}.tgz`]))
})

it('the printed commands install and upgrade it on a host, and never ask for the other package', async () => {
  const run = project('host')
  const lines = guide.match(/^npm (install|update) --global[^#]*/gm) ?? []
  expect(lines).toHaveLength(2)
  for (const line of lines) await run(line.replace('OWNER', 'owner'))
  expect(await run('global/bin/mandate --version')).toContain(version)
  expect(new Set(requests)).toEqual(new Set([NAME, `${NAME}.tgz`]))
})

it('`npx --no` downloads nothing in a project without the package', async () => {
  const run = project('empty')
  await expect(run('npx --no -- mandate doctor')).rejects.toThrow('canceled')
  expect(requests).not.toContain('mandate.tgz')
})

it.for([undefined, '', 'mandate'])('nothing is packed under the name %j', (name) => {
  expect(() => packForNpm(name, tarball)).toThrow('config.publishedName')
})
