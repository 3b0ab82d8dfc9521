// The sidebars follow the index pages of the manual, the examples and the API reference.
import { posix } from 'node:path'
import { linksOf, titleOf } from './markdown.ts'
import type { Pages } from './pages.ts'

export interface Section {
  readonly title: string
  /** The paths of its pages on the site. */
  readonly paths: readonly string[]
}

export interface Group {
  readonly text: string
  readonly link?: string
  readonly collapsed?: boolean
  readonly items: readonly { readonly text: string; readonly link: string }[]
}

/** By the beginning of the addresses at which each is shown. */
export type Sidebars = Readonly<Record<string, readonly Group[]>>

function pagesLinkedIn(pages: Pages, folder: string, text: string): readonly string[] {
  return linksOf(text)
    .map((href) => posix.join(folder, href))
    .filter((path) => pages.has(path))
}

/** The sections of docs/README.md. */
export function manualOf(pages: Pages): readonly Section[] {
  const [, ...sections] = pages.get('docs/index.md')?.split(/^## /m) ?? []
  return sections.map((text) => ({
    title: text.slice(0, text.indexOf('\n')),
    paths: pagesLinkedIn(pages, 'docs', text),
  }))
}

/** The pages of a folder's children, in the order in which its index page links to them. */
function sectionOf(pages: Pages, title: string, folder: string, child: RegExp): Section {
  const listed = pagesLinkedIn(pages, folder, pages.get(`${folder}/index.md`) ?? '')
  return { title, paths: [...new Set([...listed, ...pages.keys()])].filter((path) => child.test(path)) }
}

export const examplesOf = (pages: Pages): Section =>
  sectionOf(pages, 'Examples', 'examples', /^examples\/[^/]+\/index\.md$/)

export const apiOf = (pages: Pages): Section =>
  sectionOf(pages, 'Generated API reference', 'api', /^api\/mandate/)

export function sidebarsOf(pages: Pages): Sidebars {
  const groupOf = ({ title, paths }: Section): Group => ({
    text: title,
    // What follows a colon is too long for the sidebar.
    items: paths.map((path) => ({
      text: titleOf(pages.get(path) ?? '').replace(/: .*/, ''),
      link: `/${path}`,
    })),
  })
  return {
    // VitePress opens the group of the current page.
    '/': manualOf(pages).map((section, at) => ({ ...groupOf(section), collapsed: at > 0 })),
    '/examples/': [{ ...groupOf(examplesOf(pages)), link: '/examples/' }],
    '/api/': [{ ...groupOf(apiOf(pages)), link: '/api/' }],
  }
}
