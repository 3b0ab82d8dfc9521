import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { apiFacts } from '../stability/api-facts.ts'
import { lostNames, namesIn } from '../stability/names.ts'
import { built, checkout, firstPromised, has, promisedVersions, type Build } from './releases.ts'
import { compareVersions } from './versions.ts'

/**
 * Lines of `names.txt` and facts of `api.txt` that have gone without breaking anybody, such as those of a renamed type
 * that was never exported. Each needs its reason.
 */
const HARMLESS_LOSSES: Readonly<Record<string, string>> = {}

const harmfulLosses = (promised: readonly string[], present: readonly string[]): string[] =>
  lostNames(promised, present).filter((line) => !Object.hasOwn(HARMLESS_LOSSES, line))

const factsOf = ({ folder }: Build) => apiFacts(readFileSync(join(folder, 'test/stability/api.txt'), 'utf8'))

it.for(promisedVersions.filter((version) => has(version, 'promises')))(
  'names.txt still has every line of %s',
  async (version) => {
    const release = await built(version)
    expect(harmfulLosses(namesIn(release.folder), namesIn(checkout.folder))).toEqual([])
  },
)

it.for(promisedVersions.filter((version) => compareVersions(version, firstPromised) >= 0))(
  'the public types have only grown since %s',
  async (version) => {
    expect(harmfulLosses(factsOf(await built(version)), factsOf(checkout))).toEqual([])
  },
)
