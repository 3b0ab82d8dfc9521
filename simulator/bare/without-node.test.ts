/** The bare worlds must run in a browser. So neither they nor their imports may load a Node module. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'

const root = fileURLToPath(new URL('../..', import.meta.url))
const worlds = ['core/run-core', 'paxos/run-paxos', 'bully/run-bully', 'bully/classic/run-classic']

/** The imports that exist at run time. */
function importsOf(file: string): string[] {
  const lines = readFileSync(file, 'utf8').matchAll(
    /^(?:import|export) (?!type )(?:[^'"`;()=]*? from )?'([^']+)'/gm,
  )
  return Array.from(lines, ([, specifier = '']) => specifier)
}

/** All files that are loaded with this one, and imports that are not files. */
function loadedWith(file: string, loaded = new Set<string>()): Set<string> {
  if (loaded.has(file)) return loaded
  loaded.add(file)
  for (const specifier of importsOf(file)) {
    if (specifier.startsWith('.')) loadedWith(join(dirname(file), specifier), loaded)
    else loaded.add(specifier)
  }
  return loaded
}

it.each(worlds)('%s loads only files of this repository', (world) => {
  const loaded = [...loadedWith(join(root, 'simulator', `${world}.ts`))]
  expect(loaded.filter((name) => !name.startsWith('/'))).toEqual([])
  expect(loaded).toContain(join(root, 'src/embedded/cluster/peer/embedded-peer.ts'))
})

it('detects a Node module', () => {
  expect(loadedWith(join(root, 'simulator/run.ts'))).toContain('node:crypto')
})
