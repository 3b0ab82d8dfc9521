// What a user gets: the packed package, seen from an ESM, a require() and a CommonJS TypeScript consumer.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { importsOf, publicDeclarations } from './declarations.mjs'
import { entries } from './entries.mjs'

/** Exports, bin and their files; and no third-party types in the declarations that users compile against. */
export function checkExports(root) {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const targets = entries.flatMap((entry) => entry.targets)
  const declarations = targets.map((path) => path.replace(/\.(c?)js$/, '.d.$1ts'))
  const problems = [...targets, ...declarations, ...Object.values(manifest.bin), 'lib/cli/main.js']
    .filter((path) => !existsSync(join(root, path)))
    .map((path) => `${path} does not exist`)
  for (const { path, text } of publicDeclarations(join(root, 'lib'))) {
    for (const specifier of importsOf(text)) {
      if (!/^(\.|node:)/.test(specifier)) problems.push(`${path}: its types need the package '${specifier}'`)
    }
  }
  return problems
}

/** Packs the repository and lays a consumer project with the unpacked package into `folder`. */
export function packConsumer(root, folder) {
  rmSync(folder, { recursive: true, force: true })
  const installed = join(folder, 'consumer/node_modules/mandate')
  mkdirSync(installed, { recursive: true })
  const pack = spawnSync('npm', ['pack', '--ignore-scripts', '--json', '--pack-destination', folder], {
    cwd: root,
    encoding: 'utf8',
  })
  if (pack.status !== 0) throw new Error(`npm pack failed:\n${pack.stderr}`)
  const tarball = join(folder, readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? 'no tarball')
  const unpack = spawnSync('tar', ['-xzf', tarball, '--strip-components=1', '-C', installed], {
    encoding: 'utf8',
  })
  if (unpack.status !== 0) throw new Error(`tar failed:\n${unpack.stderr}`)
  writeFileSync(join(folder, 'consumer/package.json'), '{ "name": "consumer", "type": "commonjs" }\n')
  return { tarball, installed, consumer: join(folder, 'consumer') }
}

/** Only what users need is published. */
export function checkPackedFiles({ installed }) {
  const paths = readdirSync(installed, { recursive: true, encoding: 'utf8' })
  const problems = [
    'package.json',
    'LICENSE',
    'README.md',
    'bin/mandate.js',
    'lib/index.js',
    'lib/index.d.ts',
  ]
    .filter((path) => !paths.includes(path))
    .map((path) => `${path} is missing in the packed package`)
  for (const path of paths) {
    if (/\.test\.|\.map$|\.tsbuildinfo$|\/secret$|^(src|simulator|dist|test|scripts|bench)\//.test(path))
      problems.push(`${path} must not be published`)
  }
  return problems
}

/** Every relative link in a published page leads to a published file, so the manual works from node_modules. */
export function checkPackedLinks({ installed }) {
  const pages = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.md'),
  )
  return pages.flatMap((page) => {
    const prose = readFileSync(join(installed, page), 'utf8').replaceAll(/^```[^]*?^```|`[^`\n]*`/gm, '')
    return [...prose.matchAll(/\]\((?![a-z]+:)([^)#]+)[^)]*\)/g)]
      .filter(([, target]) => !existsSync(join(installed, dirname(page), target)))
      .map(([, target]) => `${page} links to ${target}, which is not published`)
  })
}

const runNode = (cwd, args) => {
  const child = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', timeout: 30_000 })
  return { status: child.status, stdout: child.stdout, stderr: child.stderr }
}

/** `require('mandate')` works from CommonJS, without a warning, and gives the names that `import` gives. */
export function checkRequire({ consumer }) {
  const problems = []
  for (const { specifier: name } of entries) {
    const script = `
      const required = Object.keys(require('${name}')).filter((key) => key !== '__esModule').sort().join()
      import('${name}').then((imported) => {
        const names = Object.keys(imported).filter((key) => key !== 'module.exports').sort().join()
        if (names !== required) throw new Error('require gives ' + required + ', import gives ' + names)
      })`
    const { status, stderr } = runNode(consumer, ['--eval', script])
    if (status !== 0 || stderr !== '') problems.push(`require('${name}'): ${stderr.trim()}`)
  }
  return problems
}

/** Compiles a nodenext CommonJS program against every entry point, the library's declarations included. */
export function checkCommonJsTypes(root, { consumer }, typescript) {
  const lines = entries.flatMap(({ specifier: name }, index) => [
    `import entry${index} = require('${name}')`,
    `export const names${index}: readonly string[] = Object.keys(entry${index})`,
  ])
  writeFileSync(join(consumer, 'consumer.cts'), `${lines.join('\n')}\n`)
  const compilerOptions = {
    target: 'es2026',
    module: 'nodenext',
    lib: ['es2026', 'esnext.disposable'],
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    strict: true,
    exactOptionalPropertyTypes: true,
    noEmit: true,
  }
  const config = { compilerOptions, files: ['consumer.cts'] }
  writeFileSync(join(consumer, 'tsconfig.json'), JSON.stringify(config, null, 2))
  const compile = runNode(root, [typescript, '-p', consumer])
  return compile.status === 0 ? [] : [compile.stdout + compile.stderr]
}

// Reports each module that is loaded, from the thread that runs the hooks.
const LOAD_HOOK = `
  import { writeSync } from 'node:fs'
  export function load(url, context, next) {
    if (url.startsWith('file:')) writeSync(1, url + '\\n')
    return next(url, context)
  }`

/** Jobs reject an invalid cron expression synchronously, so they cannot load its parser lazily. */
const EAGER_PACKAGES = { mandate: ['croner'], 'mandate/jobs': ['croner'], 'mandate/app': ['croner'] }

/** `import 'mandate'` (and each other entry point) loads only files of the package itself, and prints nothing. */
export function checkNoThirdParty(root, { consumer, installed }) {
  const asUrl = (source) => `data:text/javascript,${encodeURIComponent(source)}`
  const hooks = `import { register } from 'node:module'; register(${JSON.stringify(asUrl(LOAD_HOOK))})`
  const problems = []
  for (const { specifier: name } of entries) {
    writeFileSync(join(consumer, 'load.mjs'), `import ${JSON.stringify(name)}\n`)
    const { status, stdout, stderr } = runNode(consumer, ['--import', asUrl(hooks), 'load.mjs'])
    const paths = stdout
      .split('\n')
      .filter((line) => line.startsWith('file:'))
      .map((url) => fileURLToPath(url))
    if (status !== 0) problems.push(`import '${name}' fails: ${stderr.trim()}`)
    if (!paths.some((path) => path.startsWith(installed)))
      problems.push(`import '${name}' loaded nothing of ours`)
    for (const path of paths) {
      if (path.startsWith(installed) || path === join(consumer, 'load.mjs')) continue
      if (EAGER_PACKAGES[name]?.some((allowed) => path.includes(`/node_modules/${allowed}/`))) continue
      problems.push(`import '${name}' loads ${relative(root, path)}`)
    }
  }
  return problems
}

/** Where Node would find a dependency of the package at `path`: in its own folder, else in one further up. */
function isLocked(packages, path, name) {
  for (
    let folder = path;
    ;
    folder = folder.slice(0, folder.lastIndexOf('node_modules/')).replace(/\/$/, '')
  ) {
    const entry = packages[folder === '' ? `node_modules/${name}` : `${folder}/node_modules/${name}`]
    if (entry?.version !== undefined) return true
    if (folder === '') return false
  }
}

/**
 * The lock file names no registry, nothing that users install runs a script, and it is complete: npm leaves out the
 * binaries of other platforms when it writes the file beside an existing node_modules, and then `npm ci` refuses it.
 */
export function checkLock(lock) {
  const problems = []
  for (const [path, entry] of Object.entries(lock.packages)) {
    if (entry.resolved !== undefined) problems.push(`${path} has a "resolved" address`)
    if (entry.hasInstallScript && !entry.dev && !entry.devOptional && path !== '') {
      problems.push(`${path} runs an install script at our users`)
    }
    const needed = { ...entry.dependencies, ...entry.optionalDependencies }
    for (const name of Object.keys(needed)) {
      if (!isLocked(lock.packages, path, name)) {
        problems.push(
          `${name}, needed by ${path}, is missing: remove node_modules and the lock file, then npm install`,
        )
      }
    }
  }
  if (Object.keys(lock.packages).length < 2) problems.push('it lists no package')
  return problems.map((problem) => `package-lock.json: ${problem}`)
}

export const checkLockFile = (root) =>
  checkLock(JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')))
