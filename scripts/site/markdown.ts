// The little that the site's build has to know about Markdown.

/** A fenced block, a comment or a code span, whose brackets are no link, or else the target of a link or a picture. */
const LINK = /^ *(`{3,})[^]*?^ *\1$|<!--[^]*?-->|`[^`\n]*`|\]\((?<href>[^)\s]+)\)/gm

/** Replaces the `(href)` of each link to a file by what `replace` returns, which includes the parentheses. */
export function replaceLinks(page: string, replace: (href: string) => string): string {
  return page.replaceAll(LINK, (text, _fence, href: string | undefined) =>
    href === undefined || /^(#|\w+:)/.test(href) ? text : `]${replace(href)}`,
  )
}

/** The files that a text links to, each once and without its anchor. */
export function linksOf(text: string): readonly string[] {
  const paths = new Set<string>()
  replaceLinks(text, (href) => {
    paths.add(href.replace(/#.*/, ''))
    return href
  })
  return [...paths]
}

/** The first heading of a page, as plain text. */
export function titleOf(page: string): string {
  return /^# (.*)/m.exec(page)?.[1]?.replaceAll('`', '') ?? ''
}

/** The anchor that GitHub makes of a heading, which the pages already use. */
export function slugify(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(/\s/g, '-')
}
