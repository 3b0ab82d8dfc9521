/** The files of the playground and of the dashboard. The package has them compressed. */
import { readdirSync, readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'

/** Relative to this file, which is bundled into lib/cli/ or lib/chunks/. */
const folder = new URL('../playground/', import.meta.url)

/** By name. @throws if the package has no pages */
export function readPageFiles(): ReadonlyMap<string, string> {
  const names = readdirSync(folder).map((name) => name.replace(/\.br$/, ''))
  return new Map(names.map((name) => [name, readPageFile(name)]))
}

export function readPageFile(name: string): string {
  return brotliDecompressSync(readFileSync(new URL(`${name}.br`, folder))).toString()
}
