// Both formats of the package share the code that needs nothing of Node.js. It is published once, as CommonJS, because ES
// modules can import that, too.
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, posix, resolve } from 'node:path'
import { parseSync } from 'rolldown/utils'

/**
 * Shared code cannot `require` a module of Node.js, because that fails in a user's bundle of ES modules. Much code needs
 * only these two, so it gets them from `process`.
 */
const withBuiltinsOfProcess = (code) =>
  code.replace(
    /import (assert|\{ createHash \}) from ('node:(?:assert\/strict|crypto)')/g,
    'const $1 = process.getBuiltinModule($2)',
  )

export class SharedCode {
  #folder
  /** By the path of a module: the file of the package that has its code, and its exports with their names there. */
  #modules = new Map()

  /** `folder`: of the package. */
  constructor(folder) {
    this.#folder = folder
  }

  /** `bundle(source, file)` writes the module `source`, which exports all of `modules`. Those in an earlier file are left out. */
  async publish(file, modules, bundle) {
    const own = modules.filter((path) => !this.#modules.has(path))
    const exports = own.flatMap((path, module) =>
      exportsOf(path).map((name, index) => ({
        path,
        name,
        here: `m${module.toString(36)}_${index.toString(36)}`,
      })),
    )
    const lines = exports.map(
      ({ path, name, here }) => `export { ${name} as ${here} } from ${JSON.stringify(path)}`,
    )
    const code = file.replace(/\.cjs$/, '.code.cjs')
    await bundle(lines.join('\n'), code)
    // Node.js searches a CommonJS file for its exports before an ES module can import it. In this one they are found at once.
    const names = exports.map(({ here }) => here).join()
    const list = `const code=require('./${posix.basename(code)}');module.exports=code;0&&(module.exports={${names}})\n`
    writeFileSync(join(this.#folder, file), list)
    for (const path of own) {
      this.#modules.set(path, { file, exports: exports.filter((each) => each.path === path) })
    }
  }

  /** Replaces the shared modules by what imports them from the package. */
  get plugin() {
    return {
      name: 'shared-code',
      load: (id) => {
        const { file, exports = [] } = this.#modules.get(id) ?? {}
        if (file === undefined) return undefined
        const names = exports.map(({ name, here }) => `${here} as ${name}`)
        return names.length === 0 ? 'export {}' : `export { ${names.join(', ')} } from 'package:${file}'`
      },
      transform: withBuiltinsOfProcess,
      renderChunk: (code, { fileName }) =>
        code.replaceAll(/(?<=["'])package:([^"']+)/g, (_, file) => {
          const path = posix.relative(posix.dirname(fileName), file)
          return path.startsWith('.') ? path : `./${path}`
        }),
    }
  }
}

function exportsOf(path) {
  const { staticExports } = parse(path)
  return staticExports.flatMap(({ entries }) => entries.map(({ exportName }) => exportName.name))
}

const parse = (path) => parseSync(path, withBuiltinsOfProcess(readFileSync(path, 'utf8'))).module

/** The modules that `entry` leads to, as far as they need nothing of Node.js and of other packages. */
export function plainModules(entry) {
  const found = new Map()
  const isPlain = (path) => {
    if (found.has(path)) return found.get(path)
    const { staticImports, staticExports, dynamicImports } = parse(path)
    const requests = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)].flatMap(
      ({ moduleRequest }) => moduleRequest?.value ?? [],
    )
    const imports = requests.map(
      (request) => request.startsWith('.') && isPlain(resolve(dirname(path), request)),
    )
    const result = dynamicImports.length === 0 && imports.every(Boolean)
    found.set(path, result)
    return result
  }
  isPlain(entry)
  return [...found].flatMap(([path, isPlainModule]) => (isPlainModule ? path : []))
}
