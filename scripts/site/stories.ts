// Links the page of each embedded engine to the playground's stories about it, which run only on the site.
import { stories } from '../../playground/page/stories.ts'

/** Adds the links after the page's first paragraph. Any other page is returned as it is. */
export function withStories(path: string, page: string): string {
  const links = stories
    .filter(({ scenario }) => scenario().engines.some((engine) => path === `docs/backends/${engine}.md`))
    .map(({ id, title }) => `[${title}](../../playground/index.html#story=${id})`)
  if (links.length === 0) return page
  const tip = `::: tip Watch it in the playground\n${links.join(' · ')}\n:::`
  return page.split('\n\n').toSpliced(2, 0, tip).join('\n\n')
}
