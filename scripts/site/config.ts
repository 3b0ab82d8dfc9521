// The configuration of VitePress. scripts/site.ts copies it beside the pages, and writes its settings.
import { readFileSync } from 'node:fs'
import { labelProseTables, slugify, type Token } from './markdown.ts'
import { isSearched, miniSearch } from './search.ts'
import type { Sidebars } from './sidebar.ts'

export interface Settings {
  /** The path below the site's host, with a slash at both ends. */
  readonly base: string
  /** The repository's web address, if it is known. */
  readonly repository: string | null
  readonly sidebar: Sidebars
}

interface Page {
  readonly relativePath: string
}

type Rule = (
  tokens: readonly { attrGet(name: string): string | null }[],
  at: number,
  ...rest: unknown[]
) => string

/** The members of markdown-it that are used here. VitePress, which has their types, is not installed. */
interface Markdown {
  readonly core: { readonly ruler: { push(name: string, rule: (state: { tokens: Token[] }) => void): void } }
  readonly renderer: { readonly rules: Record<'image' | 'code_inline', Rule> }
  render(text: string, page: Page): string
}

const { base, repository, sidebar } = JSON.parse(
  readFileSync('pages/.vitepress/settings.json', 'utf8'),
) as Settings

function extendMarkdown({ core, renderer: { rules } }: Markdown): void {
  core.ruler.push('columns', ({ tokens }) => labelProseTables(tokens))
  const { image, code_inline: code } = rules
  // A click opens a picture at a size at which its labels can be read, and another one closes it.
  rules.image = (tokens, at, ...rest) => {
    const id = `picture-${slugify(tokens[at]?.attrGet('src') ?? '')}`
    const picture = image(tokens, at, ...rest)
    const button = (title: string): string =>
      `<button type="button" popovertarget="${id}" title="${title}">${picture}</button>`
    return `<span class="picture">${button('Enlarge')}<span popover id="${id}">${button('Close')}</span></span>`
  }
  // Vue would evaluate the double braces of a template that a page quotes.
  rules.code_inline = (...args) => code(...args).replace('<code', '<code v-pre')
}

export default {
  title: 'Mandate',
  description: 'Leader election, cron jobs and distributed locks for Node.js and TypeScript',
  base,
  outDir: '../html',
  // dead-links.ts checks the built site instead, which includes anchors, pictures and the navigation.
  ignoreDeadLinks: true,
  // Every page would otherwise carry its own copy of the sidebars.
  metaChunk: true,
  head: [['link', { rel: 'icon', href: `${base}playground/icon.svg` }]],
  markdown: { config: extendMarkdown, anchor: { slugify } },
  // The largest chunk is the index of the search, which is loaded only when somebody searches.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  themeConfig: {
    logo: { src: '/playground/icon.svg', alt: '' },
    nav: [
      { text: 'Manual', link: '/docs/start/getting-started', activeMatch: '^/docs/' },
      { text: 'Examples', link: '/examples/', activeMatch: '^/examples/' },
      { text: 'API', link: '/api/', activeMatch: '^/api/' },
      // With a target, the browser loads the playground itself, which is no page of VitePress.
      { text: 'Playground', link: '/playground/index.html', target: '_self' },
      { text: 'Changelog', link: '/CHANGELOG' },
    ],
    socialLinks: repository === null ? undefined : [{ icon: 'github', link: repository }],
    footer: {
      message: [
        `<a href="${base}LICENSE.html">Apache-2.0</a>`,
        `<a href="${base}SECURITY.html">Security</a>`,
        `<a href="${base}llms.txt" target="_self">llms.txt</a>`,
      ].join(' · '),
    },
    sidebar,
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch,
        _render(text: string, page: Page, markdown: Markdown): string {
          if (!isSearched(page.relativePath)) return ''
          // Hundreds of sections would be called "Parameters" or "Returns", so they count as text of their member.
          return markdown
            .render(text, page)
            .replaceAll(/<h[4-6] id="(?:parameters|returns|throws)\b.*?<\/h\d>/g, '')
        },
      },
    },
  },
}
