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

/** The members of a token of markdown-it that are used here. */
export interface Token {
  readonly type: string
  /** A cell's text is in the children of the `inline` token that follows its opening tag. Other tokens have null. */
  readonly children: readonly { readonly content: string }[] | null
  attrSet(name: string, value: string): void
}

/** A cell of this length has no room beside others on a phone. */
const PROSE_LENGTH = 40

/** Gives the cells of tables with prose the headings of their columns, so that theme.css can stack them on a phone. */
export function labelProseTables(tokens: readonly Token[]): void {
  let cells: { token: Token; text: string }[] = []
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'th_open' || token.type === 'td_open')
      cells.push({ token, text: tokens[at + 1]?.children?.map(({ content }) => content).join('') ?? '' })
    if (token.type !== 'table_close') continue
    const headings = cells.filter((cell) => cell.token.type === 'th_open')
    if (cells.some(({ text }, place) => place % headings.length > 0 && text.length >= PROSE_LENGTH))
      for (const [place, cell] of cells.entries())
        cell.token.attrSet('data-column', headings[place % headings.length]?.text ?? '')
    cells = []
  }
}
