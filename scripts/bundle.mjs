// What users install: joins the modules of dist/ into a few files in lib/, as ES modules and as CommonJS. The latter is
// for loaders that cannot require() an ES module, as Jest's; Node's own takes `module-sync`, so that a process has one copy.
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, posix, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { rolldown } from 'rolldown'
import { neededDeclarations } from './declarations.mjs'
import { inLines, minify } from './minify.mjs'
import { buildPlayground } from './playground.mjs'
import { plainModules, SharedCode } from './shared-code.mjs'

const root = resolve(fileURLToPath(import.meta.url), '../..')
const [from, to] = [join(root, 'dist/src'), join(root, 'lib')]

/** The modules behind `exports`, as paths in dist/src/ and lib/ without their ending. */
const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const entries = Object.values(exports).flatMap((target) =>
  typeof target === 'string' ? [] : [target.default.slice('./lib/'.length, -'.js'.length)],
)

/** A file that is started as a process or thread becomes an entry of its own, wherever the module that names it ends up. */
const startedFiles = {
  name: 'started-files',
  transform(code, id) {
    return code.replaceAll(/new URL\('(?:\.\/)?([\w.-]+\.js)', import\.meta\.url\)/g, (_, file) => {
      const chunk = this.emitFile({ type: 'chunk', id: join(dirname(id), file) })
      return `new URL(import.meta.ROLLUP_FILE_URL_${chunk})`
    })
  },
}

/** Bundlers accept a missing package only if its `require` is directly in a `try`, and not in a callback there. */
const deferredClient =
  /Promise\.resolve\(\)\.then\(\(\)=>([\w$.]+\(require\("(?:pg|ioredis|mysql2\/promise)"\),1\))\)/g

const minified = {
  name: 'minified',
  generateBundle({ format }, files) {
    for (const chunk of Object.values(files).filter(({ type }) => type === 'chunk')) {
      const { fileName, moduleIds } = chunk
      const code = minify(fileName, chunk.code, format === 'es').replaceAll(deferredClient, '$1')
      const isLibrary = !moduleIds.some((id) => /[/\\]dist[/\\](src[/\\]cli|simulator)[/\\]/.test(id))
      chunk.code = isLibrary ? inLines(fileName, code) : code
    }
  },
}

const shared = new SharedCode(to)
const moduleOf = (name) => join(from, `${name}.js`)

async function bundle(input, output) {
  const build = await rolldown({
    input,
    platform: 'node',
    external: /^[^./]/,
    plugins: [shared.plugin, startedFiles, minified],
    checks: { bundlerTimings: false },
  })
  await build.write({ dir: to, comments: false, ...output })
  await build.close()
}

/** `modules`: those that several entry points load, or all programs. */
async function share(name, modules) {
  const source = join(from, `${name}.shared.js`)
  await shared.publish(`chunks/${name}.cjs`, modules, async (code, file) => {
    writeFileSync(source, code)
    await bundle({ [name]: source }, { format: 'cjs', entryFileNames: file })
  })
}

const plainModulesIn = (folder, entry) =>
  plainModules(moduleOf(entry)).filter((path) => path.startsWith(join(from, folder, '/')))

const inputOf = (names) => Object.fromEntries(names.map((name) => [name, moduleOf(name)]))

/** The declarations that users compile against; a CommonJS program reads the same ones. */
function writeDeclarations() {
  const read = (path) => readFileSync(join(from, path), 'utf8').replace(/^\/\/# sourceMappingURL=.*\n?/m, '')
  const declarations = neededDeclarations(
    entries.map((name) => `${name}.d.ts`),
    read,
  )
  for (const [file, text] of declarations) {
    mkdirSync(dirname(join(to, file)), { recursive: true })
    // A tab takes less room than four spaces.
    const short = text.replaceAll(/^( {4})+/gm, (indent) => '\t'.repeat(indent.length / 4))
    writeFileSync(join(to, file), short)
  }
  // With `module: node16` the compiler doesn't know that Node can require() an ES module.
  const suppression = `// @ts-${'ignore'}`
  for (const name of entries) {
    writeFileSync(join(to, `${name}.d.cts`), `${suppression}\nexport * from './${posix.basename(name)}.js'\n`)
  }
}

rmSync(to, { recursive: true, force: true })
const [program, raft, paxos, bully] = ['index', 'backends/raft', 'backends/paxos', 'backends/bully'].map(
  (name) => plainModules(moduleOf(name)),
)
await share('core', program)
await share(
  'peer',
  raft.filter((path) => paxos.includes(path)),
)
await share('raft', raft)
await share('paxos', paxos)
await share('bully', bully)
await share('leases', plainModulesIn('backends/kubernetes', 'backends/kubernetes'))
await share('etcd-election', plainModulesIn('backends/etcd', 'backends/etcd'))
await share('consul-client', plainModulesIn('clients/consul', 'fencing/index'))
await share('consul-election', plainModulesIn('backends/consul', 'backends/consul'))
await share('zookeeper-client', plainModulesIn('clients/zookeeper', 'backends/zookeeper'))
await share('zookeeper-election', plainModulesIn('backends/zookeeper', 'backends/zookeeper'))
await share('schedule-rules', plainModulesIn('schedule', 'testing/index'))
await share('memory-election', plainModulesIn('backends/memory', 'testing/index'))
await share('test-kit', plainModulesIn('testing', 'testing/index'))
await share('database', plainModulesIn('backends/database', 'backends/redis'))
await share('redis-election', plainModulesIn('backends/redis', 'backends/redis'))
await share('postgres-election', plainModulesIn('backends/postgres', 'backends/postgres'))
await share('mysql-election', plainModulesIn('backends/mysql', 'backends/mysql'))
await Promise.all([
  bundle(inputOf([...entries, 'cli/main']), {
    format: 'esm',
    entryFileNames: '[name].js',
    chunkFileNames: 'chunks/[name].js',
    // What every program loads, in one file: each further one takes about a millisecond to find and to read.
    codeSplitting: { groups: [{ name: 'mandate', test: /[/\\]dist[/\\]src[/\\]index\.js$/ }] },
  }),
  bundle(inputOf(entries), {
    format: 'cjs',
    entryFileNames: '[name].cjs',
    chunkFileNames: 'chunks/[name].cjs',
    dynamicImportInCjs: false,
    minifyInternalExports: true,
  }),
])
writeDeclarations()
await buildPlayground()
// Scripts that try a built checkout import these modules from dist/ itself.
for (const name of ['index.js', 'backends', 'fencing']) {
  rmSync(join(root, 'dist', name), { recursive: true, force: true })
  symlinkSync(join('src', name), join(root, 'dist', name))
}
