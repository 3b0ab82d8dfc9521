// The site as text for language models: an index in llms.txt, the manual in llms-full.txt, and each page as Markdown.
import { posix } from 'node:path'
import { replaceLinks, titleOf } from './markdown.ts'
import type { Pages } from './pages.ts'
import { apiOf, examplesOf, manualOf, type Section } from './sidebar.ts'

const HEADING = `# Mandate

> Leader election for Node.js and TypeScript. One of your replicas runs a loop or a cron job, or holds a lock, and
> another takes over when it stops. Applications start with \`createMandate()\` from \`mandate\` and one backend.
`

/** `address` is that of the site, or only its path, and ends with a slash. */
export function llmsFiles(pages: Pages, address: string): Pages {
  const texts = new Map(
    pages.entries().map(([path, page]) => {
      const plain = page.replaceAll(/^ *<!--.*-->\n|\{target="_self"\}/gm, '')
      return [path, replaceLinks(plain, (href) => `(${address}${posix.join(posix.dirname(path), href)})`)]
    }),
  )
  const manual = manualOf(pages)
  const listOf = ({ title, paths }: Section): string =>
    `## ${title}\n\n${paths.map((path) => `- [${titleOf(pages.get(path) ?? '')}](${address}${path})\n`).join('')}`
  const index = [
    HEADING,
    `The manual is also available [as one file](${address}llms-full.txt).\n`,
    ...[...manual, examplesOf(pages), apiOf(pages)].map(listOf),
  ]
  const whole = [HEADING, ...manual.flatMap(({ paths }) => paths.map((path) => texts.get(path)))]
  return texts.set('llms.txt', index.join('\n')).set('llms-full.txt', whole.join('\n'))
}
