// The landing page takes its figures from the repository, so that they cannot go stale.
import type { Tree } from './pages.ts'

export const LANDING = 'scripts/site/landing.md'

export function fillLanding(tree: Tree): string {
  const headline = /<!-- bench headline -->([^]+)<!-- \/bench headline -->/.exec(tree.read('README.md'))?.[1]
  if (headline === undefined) throw new Error('README.md has lost the headline that `npm run bench` writes')
  const plantedBugs = tree.files
    .filter((path) => /^mutants\/.*\.diff$/.test(path))
    .flatMap((path) => tree.read(path).match(/^## /gm) ?? [])
  const { version } = JSON.parse(tree.read('package.json')) as { readonly version: string }
  return tree
    .read(LANDING)
    .replace('%HEADLINE%', () => headline.trim())
    .replace('%PLANTED_BUGS%', String(plantedBugs.length))
    .replace('%VERSION%', version)
}
