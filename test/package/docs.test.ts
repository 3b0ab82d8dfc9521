/** Checks the files, links and figures that the pages mention. */
import {
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  readdirSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { deriveFigures } from '../support/lease-figures.ts'
import { timingPresets } from '../../src/lease/timing.ts'
import { listFiles } from '../../scripts/check-text.mjs'

const root = resolve(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')

/** The pages at the top, the manual, and the design notes beside the code. */
function pagesOf(folder: string): string[] {
  const paths: string[] = listFiles(folder)
  return paths.filter((path) => path.endsWith('.md'))
}

/** The page without code blocks and HTML comments, whose brackets are not links. */
function proseOf(page: string): string {
  return page.replaceAll(/^```[\s\S]*?^```$/gm, '').replaceAll(/<!--[\s\S]*?-->/g, '')
}

/** The anchors in a page, and those that GitHub creates for its headings. */
function anchorsOf(page: string): Set<string> {
  const anchors = new Set(Array.from(page.matchAll(/<a id="([^"]+)">/g), ([, id = '']) => id))
  for (const [, heading = ''] of proseOf(page).matchAll(/^#{1,6} (.*)$/gm)) {
    const slug = heading
      .trim()
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(/\s/g, '-')
    let anchor = slug
    for (let again = 1; anchors.has(anchor); again++) anchor = `${slug}-${again}`
    anchors.add(anchor)
  }
  return anchors
}

/** The links of all pages to missing files or headings. */
function brokenLinks(folder: string): string[] {
  const broken: string[] = []
  for (const page of pagesOf(folder)) {
    const prose = proseOf(readFileSync(join(folder, page), 'utf8')).replaceAll(/`[^`\n]*`/g, '')
    for (const [, target = ''] of prose.matchAll(/\]\(([^)\s]+)\)/g)) {
      if (/^[a-z]+:/.test(target)) continue
      const [path = '', anchor] = target.split('#')
      const file = path === '' ? join(folder, page) : resolve(folder, dirname(page), path)
      if (relative(folder, file).startsWith('..') || !existsSync(file))
        broken.push(`${page}: ${target}: no such file`)
      else if (anchor !== undefined && !anchorsOf(readFileSync(file, 'utf8')).has(anchor))
        broken.push(`${page}: ${target}: no such heading`)
    }
  }
  return broken
}

/** File names in backticks that exist neither beside the page, nor below the root, src/ or src/embedded/. */
function missingFiles(folder: string): string[] {
  const missing: string[] = []
  for (const page of pagesOf(folder)) {
    const prose = proseOf(readFileSync(join(folder, page), 'utf8'))
    for (const [, path = ''] of prose.matchAll(/`([\w-]+(?:\/[\w.-]+)+\.(?:ts|js|mjs|md|txt))`/g)) {
      if (![dirname(page), '', 'src', 'src/embedded'].some((base) => existsSync(join(folder, base, path))))
        missing.push(`${page}: ${path}`)
    }
  }
  return missing
}

describe('the pages', () => {
  it('link to files and headings that exist', () => {
    expect(brokenLinks(root)).toEqual([])
  })

  it('have the files and headings that messages and comments cite', () => {
    const files = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    const citations = files
      .filter((name) => name.endsWith('.ts'))
      .flatMap((name) => [
        ...read(`src/${name}`).matchAll(/(?:"([^"\n]+)" in )?((?:docs|src|examples)\/[\w/-]+\.md)/g),
      ])
    const broken = citations.filter(
      ([, heading, page = '']) =>
        !existsSync(join(root, page)) || (heading !== undefined && !read(page).includes(`# ${heading}\n`)),
    )
    expect(citations).not.toEqual([])
    expect(broken.map(([citation]) => citation)).toEqual([])
  })

  it("print no command that would download npm's unrelated package `mandate`", () => {
    const downloads =
      /\b(?:npx|bunx|dlx|(?:npm|pnpm|yarn|bun) (?:i|install|add))(?: (?:-y|--yes|-g|--global|--))* mandate(?!@npm:)\b/
    expect(pagesOf(root).filter((page) => downloads.test(read(page)))).toEqual([])
  })

  it('print `npx --no` with the `--` that lets flags such as --version reach Mandate', () => {
    expect(pagesOf(root).filter((page) => /\bnpx --no(?:-install)?\s+mandate\b/.test(read(page)))).toEqual([])
  })

  it('name only files that exist', () => {
    expect(missingFiles(root)).toEqual([])
  })
})

describe('docs/backends/timing.md', () => {
  const page = read('docs/backends/timing.md')
  const presets = Object.entries(timingPresets)

  it.each(presets)('gives the numbers of the preset %s', (name, timing) => {
    const [min, max] = timing.electionTimeoutMs
    const row = `| \`${name}\` | ${timing.heartbeatMs} ms | ${min}-${max} ms | ${timing.leaseMs} ms |`
    expect(page).toContain(row)
  })

  it.each(presets)('gives the figures that the code derives for %s', (name, timing) => {
    const figures = deriveFigures(timing)
    const cells = [
      figures.toleratedOutageMs,
      figures.toleratedStallMs,
      undefined,
      figures.worstTakeoverMs.time,
      figures.worstTakeoverMs.token,
    ].map((ms) => (ms === undefined ? `${figures.toleratedDrift * 100} %` : `${Math.round(ms)} ms`))
    expect(page).toContain(`| \`${name}\` | ${cells.join(' | ')} |`)
  })
})

describe('the checks of links and files', () => {
  it('report broken ones, and only those', () => {
    using scratch = mkdtempDisposableSync(join(tmpdir(), 'mandate-docs-'))
    const folder = scratch.path
    mkdirSync(join(folder, 'docs'))
    mkdirSync(join(folder, 'src/room'), { recursive: true })
    writeFileSync(join(folder, 'src/room/a.ts'), '')
    writeFileSync(join(folder, 'docs/b.md'), '# One: `two`!\n## Same\n## Same\n[up](../README.md)\n')
    const good = '[b](docs/b.md) [h](docs/b.md#one-two) [s](docs/b.md#same-1) [web](https://example.org/x)\n'
    const code = '`[no](link)` `room/a.ts` `src/room/a.ts` `and/or`\n```\n[no](link) # Not a heading\n```\n'
    writeFileSync(join(folder, 'README.md'), good + code)
    expect(brokenLinks(folder)).toEqual([])
    expect(missingFiles(folder)).toEqual([])
    writeFileSync(
      join(folder, 'README.md'),
      '[x](docs/c.md) [y](docs/b.md#not-a-heading) [z](../out.md) `room/b.ts`\n',
    )
    expect(brokenLinks(folder)).toEqual([
      'README.md: docs/c.md: no such file',
      'README.md: docs/b.md#not-a-heading: no such heading',
      'README.md: ../out.md: no such file',
    ])
    expect(missingFiles(folder)).toEqual(['README.md: room/b.ts'])
  })
})
