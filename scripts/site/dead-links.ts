// Checks the links of the built site, as a browser would follow them. Links to other sites are not followed.
import { globSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { stories } from '../../playground/page/stories.ts'

const attributeOf = (tag: string, name: string): string | undefined =>
  new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1]?.replaceAll('&amp;', '&')

/** The addresses in a page. A link without one is an empty string, unless it only marks a place. */
function addressesIn(path: string, text: string): readonly string[] {
  if (path.endsWith('.txt')) return text.match(/(?<=\]\()[^)]*/g) ?? []
  return (text.match(/<(a|img|link|script)\b(?:"[^"]*"|[^">])*>/g) ?? []).flatMap((tag) => {
    const isLink = /^<a\b/.test(tag) && attributeOf(tag, 'id') === undefined
    return attributeOf(tag, 'href') ?? attributeOf(tag, 'src') ?? (isLink ? '' : [])
  })
}

function anchorsIn(path: string, text: string): ReadonlySet<string> {
  if (path === 'playground/index.html') return new Set(stories.map(({ id }) => `story=${id}`))
  return new Set(text.match(/(?<=\sid=")[^"]*/g))
}

/** One line for each link without a target. `address` is that of the site, or only its path, and ends with a slash. */
export function deadLinks(folder: string, address: string): readonly string[] {
  const home = new URL(address, 'https://site.invalid')
  const paths = globSync(['**/*.html', 'llms.txt'], { cwd: folder }).toSorted()
  if (paths.length === 0) return [`${folder} has no pages`]
  const texts = new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]))
  const anchors = new Map(texts.entries().map(([path, text]) => [path, anchorsIn(path, text)]))

  function problemOf(page: string, href: string): string | undefined {
    if (href === '') return 'a link has no address'
    const { origin, pathname, hash } = new URL(href, new URL(page, home))
    if (origin !== home.origin || !pathname.startsWith(home.pathname))
      return URL.canParse(href) ? undefined : `${href} is outside the site`
    const path = decodeURIComponent(pathname.slice(home.pathname.length)).replace(/(?<=^|\/)$/, 'index.html')
    if (statSync(join(folder, path), { throwIfNoEntry: false })?.isFile() !== true)
      return `${href} does not exist`
    const isThere = hash === '' || anchors.get(path)?.has(decodeURIComponent(hash.slice(1))) === true
    return isThere ? undefined : `${href} has no such anchor`
  }

  return [...texts].flatMap(([page, text]) =>
    [...new Set(addressesIn(page, text))]
      .flatMap((href) => problemOf(page, href) ?? [])
      .map((problem) => `${page}: ${problem}`),
  )
}
