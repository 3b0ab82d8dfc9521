import { expect, it } from 'vitest'
import { lostNames, namesIn } from '../stability/names.ts'
import { built, checkout, has, promisedVersions } from './releases.ts'

it.for(promisedVersions.filter((version) => has(version, 'promises')))(
  'scripts and alerts still have every name of %s',
  async (version) => {
    const release = await built(version)
    expect(lostNames(namesIn(release.folder), namesIn(checkout.folder))).toEqual([])
  },
)
