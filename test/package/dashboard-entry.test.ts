import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { entries } from '../../scripts/entries.mjs'

const lib = resolve(import.meta.dirname, '../../lib')

/** The folders of `src/` whose code an entry of the build can load, even lazily. The bundler marks each file's code. */
function foldersOf(module: string): ReadonlySet<string> {
  const files = new Set([join(lib, `${module}.js`)])
  const folders = new Set<string>()
  for (const file of files) {
    const code = readFileSync(file, 'utf8').replaceAll(/\/\*\*[^]*?\*\//g, '')
    for (const [, folder = ''] of code.matchAll(/^\/\/#region src\/(\w+)\//gm)) folders.add(folder)
    for (const [, path = ''] of code.matchAll(/(?:from |import ?\(?)"(\.[^"]+\.js)"/g))
      files.add(join(dirname(file), path))
  }
  return folders
}

test('only mandate/dashboard loads the dashboard and the diagnosis, and no entry loads the CLI', () => {
  const loaders = (folder: string): string[] =>
    entries.filter(({ module }) => foldersOf(module).has(folder)).map(({ specifier }) => specifier)
  expect(['dashboard', 'diagnosis', 'cli'].map(loaders)).toEqual([
    ['mandate/dashboard'],
    ['mandate/dashboard'],
    [],
  ])
})
