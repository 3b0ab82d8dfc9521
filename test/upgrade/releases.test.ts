import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { releaseCommits } from '../../scripts/check/history.mjs'
import { version } from '../../src/version.ts'
import { compareVersions } from './versions.ts'

const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8')
const isEarlier = (other: string): boolean => compareVersions(other, version) < 0

it('versions are sorted as Semantic Versioning sorts them', () => {
  const sorted = [
    '0.9.0',
    '0.13.0',
    '1.0.0-rc.1',
    '1.0.0-rc.2',
    '1.0.0-rc.10',
    '1.0.0',
    '1.0.1',
    '1.1.0-rc.1',
  ]
  expect(sorted.toReversed().toSorted(compareVersions)).toEqual(sorted)
  expect(compareVersions('1.0.0-rc.1', '1.0.0-rc.1')).toBe(0)
})

it("releases.json lists each release before the checkout's own version, the oldest first", () => {
  const released = changelog.match(/(?<=^## )\d\S+$/gm)?.toSorted(compareVersions)
  expect(Object.keys(releaseCommits).filter(isEarlier)).toEqual(released?.filter(isEarlier))
})

it.each(Object.keys(releaseCommits).filter(isEarlier))('the changelog names the commit of %s', (release) => {
  expect(changelog).toContain(`## ${release}\n\nCommit \`${releaseCommits[release]?.slice(0, 8)}\``)
})
