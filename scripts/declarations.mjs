// The type declarations that users compile against: those of the entry points, and the files that they import.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { entries } from './entries.mjs'

/** The modules that a declaration file imports, apart from the examples in its comments. */
export function importsOf(text) {
  const code = text.replaceAll(/\/\*\*[^]*?\*\//g, '')
  return [...code.matchAll(/\b(?:from |import |import\()['"]([^'"]+)['"]/g)].map(([, specifier]) => specifier)
}

/** Yields the path and text of each declaration file in `folder` that an entry point leads to. */
export function* publicDeclarations(folder) {
  const paths = new Set(entries.map(({ module }) => `${module}.d.ts`))
  for (const path of paths) {
    const text = readFileSync(join(folder, path), 'utf8')
    yield { path, text }
    for (const specifier of importsOf(text).filter((each) => each.startsWith('.')))
      paths.add(posix.join(posix.dirname(path), specifier.replace(/\.[jt]s$/, '.d.ts')))
  }
}

export function copyDeclarations(from, to) {
  for (const { path, text } of publicDeclarations(from)) {
    mkdirSync(dirname(join(to, path)), { recursive: true })
    writeFileSync(join(to, path), text)
  }
  // CommonJS programs get the same types. With `module: node16`, TypeScript objects to that although it works.
  const suppression = `// @ts-${'ignore'}`
  for (const { module } of entries) {
    const text = `${suppression}\nexport * from './${posix.basename(module)}.js'\n`
    writeFileSync(join(to, `${module}.d.cts`), text)
  }
}
