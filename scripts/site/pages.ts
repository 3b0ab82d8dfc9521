// Turns files of the repository into pages. The site has the manual, the examples, and whatever they link to.
import { posix } from 'node:path'
import { fillLanding, LANDING } from './landing.ts'
import { replaceLinks, slugify } from './markdown.ts'
import { withStories } from './stories.ts'

/** The files of the repository, by their paths from its root. */
export interface Tree {
  readonly files: readonly string[]
  read(path: string): string
}

/** The Markdown of each page, by its path on the site. */
export type Pages = ReadonlyMap<string, string>

const ALWAYS = /^(LICENSE|CHANGELOG\.md|SECURITY\.md|docs\/.*\.md|examples\/([^/]+\/)?README\.md)$/
const PICTURE = /\.(png|svg)$/
const CLONE = /(?<=\bclone\s(?:of\s)?)th(?:e|is)\srepository/gi
const PLAYGROUND = 'playground/index.html'
const LANGUAGES: Readonly<Record<string, string>> = { service: 'ini', mjs: 'js', cjs: 'js' }

/** `repository` is its web address, which a reader of the site needs in order to clone it. */
export function collectPages(
  tree: Tree,
  repository: string | null = null,
): { readonly pages: Pages; readonly pictures: ReadonlySet<string> } {
  const pages = new Map<string, string>()
  const pictures = new Set<string>()
  // Iterating over a set also visits what is added meanwhile.
  const shown = new Set(tree.files.filter((path) => path === LANDING || ALWAYS.test(path)))

  /** Adds the target of a link to the site, and returns its place there. A missing target fails the check of links. */
  function include(path: string, anchor: string): string {
    const isFile = tree.files.includes(path)
    if (path === PLAYGROUND || (!isFile && filesIn(tree, path).length === 0)) return path + anchor
    if (PICTURE.test(path)) {
      pictures.add(path)
      return path
    }
    const example = /^examples\/[^/]+(?=\/)/.exec(path)?.[0]
    if (isFile && !path.endsWith('.md') && shown.has(`${example}/README.md`))
      return `${example}/index.md#${anchorOf(posix.relative(example ?? '', path))}`
    const file = tree.files.includes(`${path}/README.md`) ? `${path}/README.md` : path
    shown.add(file)
    return placeOf(file) + anchor
  }

  for (const path of shown) {
    const place = placeOf(path)
    const page = replaceLinks(markdownOf(tree, path), (href) => {
      const [, file = '', anchor = ''] = /^(.*?)\/?(#.*)?$/.exec(href) ?? []
      const target = include(posix.join(posix.dirname(path), file), anchor)
      // With a target, the browser loads the playground itself, which is no page of VitePress.
      const attributes = target.startsWith(PLAYGROUND) ? '{target="_self"}' : ''
      return `(./${posix.relative(posix.dirname(place), target)})${attributes}`
    })
    pages.set(place, repository === null ? page : page.replaceAll(CLONE, `[$&](${repository})`))
  }
  return { pages, pictures }
}

function placeOf(path: string): string {
  if (path === LANDING) return 'index.md'
  if (path === 'README.md') return 'overview.md'
  return path.endsWith('.md') ? path.replace(/README\.md$/, 'index.md') : `${path}.md`
}

function markdownOf(tree: Tree, path: string): string {
  if (path === LANDING) return fillLanding(tree)
  if (!tree.files.includes(path)) return `# ${path}\n\n${sourcesIn(tree, path, '##')}`
  if (!path.endsWith('.md')) return `# ${path}\n\n${codeOf(tree, path)}`
  const page = withStories(path, tree.read(path))
  const sources = /^examples\/[^/]+\/README\.md$/.test(path)
    ? sourcesIn(tree, posix.dirname(path), '###')
    : ''
  return sources === '' ? page : `${page}\n## Source files\n\n${sources}`
}

function filesIn(tree: Tree, folder: string): readonly string[] {
  return tree.files.filter((path) => path.startsWith(`${folder}/`))
}

/** Each source file of a folder under a heading, beginning with the main program. */
function sourcesIn(tree: Tree, folder: string, heading: '##' | '###'): string {
  const isMain = (path: string): number => Number(posix.parse(path).name === 'main')
  return filesIn(tree, folder)
    .filter((path) => !path.endsWith('.md') && !PICTURE.test(path))
    .toSorted((a, b) => isMain(b) - isMain(a))
    .map((path) => {
      const name = posix.relative(folder, path)
      return `${heading} \`${name}\` {#${anchorOf(name)}}\n\n${codeOf(tree, path)}`
    })
    .join('\n')
}

function anchorOf(name: string): string {
  return `file-${slugify(name.replaceAll(/[./]/g, '-'))}`
}

function codeOf(tree: Tree, path: string): string {
  const extension = posix.extname(path).slice(1)
  const fence = '````'
  return `${fence}${LANGUAGES[extension] ?? extension}\n${tree.read(path).trimEnd()}\n${fence}\n`
}
