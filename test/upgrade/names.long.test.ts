import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { apiFacts } from '../stability/api-facts.ts'
import { lostNames, namesIn } from '../stability/names.ts'
import { built, checkout, firstPromised, has, promisedVersions, type Build } from './releases.ts'
import { compareVersions } from './versions.ts'

const GUARD_OPTIONS =
  'Only createMandate() read this member, which no page mentions. An internal one has replaced it.'

/**
 * Lines of `names.txt` and facts of `api.txt` that have gone without breaking anybody, such as those of a renamed type
 * that was never exported. Each needs its reason.
 */
const HARMLESS_LOSSES: Readonly<Record<string, string>> = {
  "GuardOf is 'guardOptions' extends keyof B ? NonNullable<B['guardOptions']> extends () => { readonly pool: PostgresGuardPool<infer Client>; } ? PostgresGuard<Client> : Omit<PostgresGuard, 'transaction'> : unknown":
    GUARD_OPTIONS,
  'PostgresBackend.guardOptions is optional': GUARD_OPTIONS,
  'PostgresBackend.guardOptions needs 0 arguments': GUARD_OPTIONS,
  'PostgresBackend.guardOptions().elections is required': GUARD_OPTIONS,
  'PostgresBackend.guardOptions().elections is string': GUARD_OPTIONS,
  'PostgresBackend.guardOptions().pool is required': GUARD_OPTIONS,
  'PostgresBackend.guardOptions().pool is Database extends PgPool ? Database : undefined': GUARD_OPTIONS,
}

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
