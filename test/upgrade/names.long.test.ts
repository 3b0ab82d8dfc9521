import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { apiFacts } from '../stability/api-facts.ts'
import { lostNames, namesIn } from '../stability/names.ts'
import { built, checkout, promisedVersions, type Build } from './releases.ts'

interface Exception {
  /** Matches lines of `names.txt`, or facts of `api.txt`. */
  readonly lost: RegExp
  /** Why no program notices, or else the step under "Upgrading" in the changelog. */
  readonly reason: string
}

/** What a release had and the checkout may lack, by that release's version. */
const EXCEPTIONS: Readonly<Record<string, readonly Exception[]>> = {
  '1.0.0-rc.2': [
    {
      lost: /^(GuardOf|PostgresBackend\.guardOptions)\b/,
      reason:
        'Only createMandate() read this member, which no page mentions. An internal one has replaced it.',
    },
    {
      lost: /^postgres<0> is PostgresDatabase$/,
      reason: 'The constraint only repeated the type of `database` in PostgresOptions, which still applies.',
    },
    {
      lost: /^Lock\.name is (only )?string$/,
      reason: 'It has become a getter, so `{ ...lock }` lacks it. The changelog has a step for that.',
    },
    {
      lost: /^(mongodb|mysql)\(\) is (only )?Backend$/,
      reason:
        'The result is a subtype of Backend, which gives an application its guard. The changelog has a step for that.',
    },
  ],
}

function unexcused(version: string, promised: readonly string[], present: readonly string[]): string[] {
  const exceptions = EXCEPTIONS[version] ?? []
  return lostNames(promised, present).filter((line) => !exceptions.some(({ lost }) => lost.test(line)))
}

/** The kinds of lines that `names.txt` has gained since a release, as that release's source gives them. */
function lateNamesOf(version: string): string[] {
  const path = join(import.meta.dirname, 'late-names', `${version}.txt`)
  return existsSync(path) ? readFileSync(path, 'utf8').trimEnd().split('\n') : []
}

const factsOf = ({ folder }: Build) => apiFacts(readFileSync(join(folder, 'test/stability/api.txt'), 'utf8'))

it.for(promisedVersions)('names.txt still has every line of %s', async (version) => {
  const promised = [...namesIn((await built(version)).folder), ...lateNamesOf(version)]
  expect(unexcused(version, promised, namesIn(checkout.folder))).toEqual([])
})

it.for(promisedVersions)('the public types have only grown since %s', async (version) => {
  expect(unexcused(version, factsOf(await built(version)), factsOf(checkout))).toEqual([])
})
