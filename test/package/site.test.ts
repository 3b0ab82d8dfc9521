/** The parts of the site's build that need none of its tools. The nightly step `site` builds it whole. */
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, posix, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listFiles } from '../../scripts/check-text.mjs'
import { entries } from '../../scripts/entries.mjs'
import { deadLinks } from '../../scripts/site/dead-links.ts'
import { withGuides } from '../../scripts/site/guides.ts'
import { llmsFiles } from '../../scripts/site/llms.ts'
import { linksOf } from '../../scripts/site/markdown.ts'
import { collectPages } from '../../scripts/site/pages.ts'
import { isSearched, miniSearch } from '../../scripts/site/search.ts'
import { manualOf, sidebarsOf } from '../../scripts/site/sidebar.ts'

const HOST = 'https://example.org'

type Files = Readonly<Record<string, string>>

function deadLinksOf(files: Files, address = '/'): readonly string[] {
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'mandate-site-'))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(scratch.path, path)), { recursive: true })
    writeFileSync(join(scratch.path, path), text)
  }
  return deadLinks(scratch.path, address)
}

const pagesOf = (files: Files) =>
  collectPages({ files: Object.keys(files), read: (path) => files[path] ?? '' }).pages

describe('the check of the built site', () => {
  const site = { 'docs/index.html': '<h2 id="locks">', 'a.png': '', 'playground/index.html': '' }

  it('accepts links that have a target', () => {
    const page = `<a href="docs/#locks"><a href="/docs/index.html"><img alt="a > b" src="./a.png"><a id="top">
      <a href="#top"><a href="https://example.org/x"><a href="playground/index.html#story=crash"><aside>`
    expect(deadLinksOf({ ...site, 'index.html': page })).toEqual([])
  })

  it.each([
    ['<a>the licence</a>', 'a link has no address'],
    ['<a href="">', 'a link has no address'],
    ['<a href="docs/gone.html">', 'docs/gone.html does not exist'],
    ['<a href="docs/#gone">', 'docs/#gone has no such anchor'],
    ['<img src="gone.png">', 'gone.png does not exist'],
    ['<a href="playground/#story=gone">', 'playground/#story=gone has no such anchor'],
  ])('reports %s', (page, problem) => {
    expect(deadLinksOf({ ...site, 'index.html': page })).toEqual([`index.html: ${problem}`])
  })

  it("reports a link that forgets the site's path, and a dead one in llms.txt", () => {
    const files = {
      ...site,
      'index.html': '<a href="/mandate/docs/"><a href="/docs/"><a href="https://example.org/other/">',
      'llms.txt': `- [Gone](${HOST}/mandate/gone.md)`,
    }
    expect(deadLinksOf(files, `${HOST}/mandate/`)).toEqual([
      'index.html: /docs/ is outside the site',
      `llms.txt: ${HOST}/mandate/gone.md does not exist`,
    ])
  })

  it('does not pass a site without pages', () => {
    expect(deadLinksOf({})).toEqual([expect.stringContaining('has no pages')])
  })
})

describe('the pages of the site', () => {
  const pages = pagesOf({
    'docs/README.md': '# Manual\n## Start\n[A](a.md)\n## Operations\n[B](b.md#x)\n',
    'docs/a.md':
      '# `run`: a program\n[code](../examples/cron/main.js) [yaml](../deploy/k8s) `[not](a.link)`\n',
    'docs/b.md': '# Guarantees\n<!-- snippet: x -->\n[note](../src/README.md#why) [gone](../gone.js)\n',
    'CHANGELOG.md': '# Changelog\n',
    'examples/cron/README.md': '# Cron\n',
    'examples/cron/main.js': 'shop.cron()\n',
    'deploy/k8s/role.yaml': 'kind: Role\n',
    'src/README.md': '# Design\n',
    'src/unlinked.md': '# Unlinked\n',
  })

  it('show the source of an example on its page, and lead links there', () => {
    expect(pages.get('examples/cron/index.md')).toContain('`main.js` {#file-main-js}\n\n````js\nshop.cron()')
    expect(pages.get('docs/a.md')).toContain('[code](./../examples/cron/index.md#file-main-js)')
  })

  it('include the other files and folders that they link to, and no more', () => {
    expect(pages.get('deploy/k8s.md')).toContain('kind: Role')
    expect(pages.get('docs/b.md')).toContain('[note](./../src/index.md#why)')
    expect([pages.has('src/index.md'), pages.has('src/unlinked.md')]).toEqual([true, false])
  })

  it('leave code alone, and keep a link without a target for the check to find', () => {
    expect(pages.get('docs/a.md')).toContain('`[not](a.link)`')
    expect(pages.get('docs/b.md')).toContain('[gone](./../gone.js)')
  })

  it('have a sidebar with the sections of the index, folded but for the first', () => {
    expect(sidebarsOf(pages)).toMatchObject({
      '/': [
        { text: 'Start', collapsed: false, items: [{ text: 'run', link: '/docs/a.md' }] },
        { text: 'Operations', collapsed: true, items: [{ text: 'Guarantees' }] },
      ],
      '/examples/': [{ items: [{ text: 'Cron' }] }],
    })
  })

  it('are listed in llms.txt and joined in llms-full.txt, without the history', () => {
    const files = llmsFiles(pages, `${HOST}/m/`)
    expect(files.get('llms.txt')).toContain(`- [Guarantees](${HOST}/m/docs/b.md)\n\n## Examples`)
    expect(files.get('llms-full.txt')).toContain(`# Guarantees\n[note](${HOST}/m/src/index.md#why)`)
    expect(files.get('llms-full.txt')).not.toContain('Changelog')
  })
})

describe('the search', () => {
  const { options, searchOptions } = miniSearch

  it('indexes an error code with its parts, but asks only for the whole', () => {
    expect(options.tokenize('BACKEND_UNAVAILABLE', 'text')).toEqual([
      'BACKEND_UNAVAILABLE',
      'BACKEND',
      'UNAVAILABLE',
    ])
    expect(options.tokenize('BACKEND_UNAVAILABLE')).toEqual(['BACKEND_UNAVAILABLE'])
  })

  it('takes "multiple" for "several", and prefers the section of a guide that has the word in its heading', () => {
    expect(options.processTerm('Multiple')).toEqual(['several'])
    const boostOf = (title: string) =>
      searchOptions.boostDocument('/docs/guides/locks', 'several', { title, titles: ['Locks'] })
    expect(boostOf('Take several locks')).toBeGreaterThan(boostOf('Limit a hold'))
  })

  it.each(['TIMEOUT', 'createMandate'])('puts the section on %s before a page about that word', (name) => {
    const boostOf = (title: string, titles: string[]) =>
      searchOptions.boostDocument('/docs/a', name.toLowerCase(), { title, titles })
    expect(boostOf(name, ['Reference'])).toBeGreaterThan(boostOf(`About ${name}`, []))
  })
})

describe("this repository's site", () => {
  const root = resolve(import.meta.dirname, '../..')
  const read = (path: string): string => readFileSync(join(root, path), 'utf8')
  const { pages, pictures } = collectPages({ files: listFiles(root), read })

  it('has a target for every link of its pages', () => {
    const targets = [...pages].flatMap(([path, page]) =>
      linksOf(page).map((href) => posix.join(posix.dirname(path), href)),
    )
    const others = new Set(targets).difference(new Set([...pages.keys(), ...pictures]))
    expect([...others]).toEqual(['playground/index.html'])
  })

  it('has every page of the manual in the sidebar, and searches them but not the earlier releases', () => {
    const manual = [...pages.keys()].filter((path) => path.startsWith('docs/') && path !== 'docs/index.md')
    expect(manualOf(pages).flatMap(({ paths }) => paths)).toEqual(expect.arrayContaining(manual))
    expect(manual.filter((path) => !isSearched(path))).toEqual([])
    expect([pages.has('EARLIER-RELEASES.md'), isSearched('EARLIER-RELEASES.md')]).toEqual([true, false])
  })

  it.each(['raft', 'paxos', 'bully'])('links the page of %s to its stories', (engine) => {
    expect(pages.get(`docs/backends/${engine}.md`)).toContain('playground/index.html#story=')
  })

  it('tells a newcomer where to clone from', () => {
    const published = collectPages({ files: listFiles(root), read }, `${HOST}/mandate`).pages
    expect(published.get('docs/start/getting-started.md')).toContain(`repository](${HOST}/mandate)`)
  })

  it('leads from the reference of each entry point to the manual', () => {
    const api = new Map(entries.map(({ specifier }) => [`api/${specifier}.md`, `# ${specifier}\n`]))
    for (const [path, page] of withGuides(api, pages))
      expect(linksOf(page).map((href) => pages.has(posix.join(posix.dirname(path), href)))).toEqual([true])
  })

  it('leads from a method, and from a docstring that cites a page, to the manual', () => {
    const path = 'api/mandate/application.md'
    const linked = (page: string) => withGuides(new Map([[path, page]]), pages).get(path)
    expect(linked('### lock() {#lock}\n')).toContain('[Distributed locks](../../docs/guides/locks.md)')
    expect(linked('See `docs/reference/errors.md`.')).toBe('See [Errors](../../docs/reference/errors.md).')
    expect(() => linked('### unheardOf() {#unheardof}\n')).toThrow('unheardOf needs a guide')
  })

  it('leads from the options of a lock to the manual, and from an error code to its explanation', () => {
    const path = 'api/mandate/app.md'
    const linked = (page: string) => withGuides(new Map([[path, page]]), pages).get(path)
    const options = linked(
      '\n### LockOptions {#lockoptions}\n\n```ts\ntype LockListOptions = Omit<LockOptions, "exactName">;\n```\n',
    )
    expect(options).toContain('(../../docs/reference/locks.md#options)')
    expect(options).toContain('[`LockOptions`](#lockoptions)')
    const link = (code: string) => `[\`${code}\`](../../docs/reference/errors.md#${code.toLowerCase()})`
    expect(linked('#### Throws\n\nits error; CLOSED at COMMIT. Before the work: TIMEOUT\n')).toBe(
      `#### Throws\n\nits error;<br>\n${link('CLOSED')} at COMMIT.<br>\nBefore the work: ${link('TIMEOUT')}\n`,
    )
  })

  it('fills in every figure of the landing page', () => {
    expect(pages.get('index.md')).toMatch(/\d{3} planted bugs/)
    expect(pages.get('index.md')).not.toMatch(/%[A-Z_]+%/)
  })
})
