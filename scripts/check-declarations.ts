// A project with `declaration: true` can export a result only if our entry points let the compiler name its type.
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { entries } from './entries.mjs'

/** The type of an application depends on its backend, and so do those of its guard and its loops. */
const APPLICATIONS = `
  import { postgres } from 'mandate/postgres'
  import pg from 'pg'
  export const onPool = entry.createMandate({ name: 'shop', backend: postgres({ database: new pg.Pool() }) })
  export const onUrl = entry.createMandate({ name: 'shop', backend: postgres({ database: 'postgres://db/shop' }) })
  export const guards = [onPool.guard, onUrl.guard] as const
  export const loop = onUrl.loop('relay', async () => {})
  export const spread = onUrl.spread('tenants', ['a'], async () => {})
  export const states = [onUrl.state, loop.state, spread.state] as const
  export const locks = [onUrl.acquireLock('a'), onUrl.acquireLock(['a', 'b']), onUrl.tryLock('a', () => 1)] as const
  export const reads = [onUrl.status(), onUrl.last('report'), onUrl.dashboard] as const`

/** Exports the result of each function of an entry point. */
function programFor(specifier: string, exported: object): string {
  const functions = Object.entries(exported).filter(([, value]) => typeof value === 'function')
  const calls = functions.map(([name]) => {
    const isClass = /^[A-Z]/.test(name)
    const parameters = `${isClass ? 'Constructor' : ''}Parameters<typeof entry.${name}>`
    return `export const ${name} = (...all: ${parameters}) => ${isClass ? 'new ' : ''}entry.${name}(...all)`
  })
  const applications = 'createMandate' in exported ? APPLICATIONS : ''
  return [`import * as entry from '${specifier}'`, ...calls, applications].join('\n')
}

/** Each entry point gets a project of its own, because the compiler would borrow names from any other that it has seen. */
export function checkDeclarations(root: string, { consumer }: { consumer: string }, tsc: string): string[] {
  const compilerOptions = {
    module: 'nodenext',
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    strict: true,
    skipLibCheck: true,
    declaration: true,
    emitDeclarationOnly: true,
    outDir: 'declarations',
  }
  const project = join(consumer, 'tsconfig.declarations.json')
  writeFileSync(project, JSON.stringify({ compilerOptions, files: ['exported.mts'] }))
  const require = createRequire(project)
  return entries.flatMap(({ specifier }) => {
    writeFileSync(join(consumer, 'exported.mts'), programFor(specifier, require(specifier) as object))
    const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, '-p', project], { encoding: 'utf8' })
    return status === 0 ? [] : [`'${specifier}': ${stdout}${stderr}`]
  })
}
