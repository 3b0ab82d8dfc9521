// `npm run site`: builds the site in .cache/site/html, and serves it. `-- --build` only builds, and `-- --serve` only serves.
// Its tools are installed beside a copy of the pages, so that their packages stay out of `npm ci`.
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { preview } from 'vite'
import { buildPlayground } from './playground.mjs'
import { generateApi } from './site/api.ts'
import type { Settings } from './site/config.ts'
import { deadLinks } from './site/dead-links.ts'
import { withGuides } from './site/guides.ts'
import { llmsFiles } from './site/llms.ts'
import { collectPages, type Tree } from './site/pages.ts'
import { sidebarsOf } from './site/sidebar.ts'

/** TypeDoc needs the compiler's JavaScript API, which TypeScript 7 no longer has. */
const TOOLS = {
  vitepress: '1.6.4',
  typedoc: '0.28.20',
  'typedoc-plugin-markdown': '4.14.2',
  'typedoc-plugin-missing-exports': '4.1.4',
  typescript: '6.0.3',
}

/** The workflow that publishes the site sets both web addresses. */
const { SITE_REPOSITORY: repository = null, SITE_URL: url } = process.env
const address = `${url?.replace(/\/$/, '') ?? ''}/`
const base = url === undefined ? '/' : new URL(address).pathname

const root = resolve(import.meta.dirname, '..')
const site = join(root, '.cache/site')
const [source, html] = [join(site, 'pages'), join(site, 'html')]

/** The esbuild in VitePress reads the tsconfig.json of every parent folder, although ours applies to nothing here. */
const FOREIGN_TARGET = /^.*Unrecognized target environment[^]*?~+.*\n+/gm

function run(program: string, ...args: string[]): void {
  const { status, stderr } = spawnSync(program, args, { cwd: site, stdio: ['ignore', 'inherit', 'pipe'] })
  process.stderr.write(String(stderr).replaceAll(FOREIGN_TARGET, ''))
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} failed`)
}

function write(folder: string, files: Iterable<readonly [path: string, text: string]>): void {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

function install(): void {
  write(site, [
    ['package.json', JSON.stringify({ private: true, type: 'module', dependencies: TOOLS })],
    // VitePress would otherwise find the repository's, whose target it does not know.
    ['tsconfig.json', '{}'],
  ])
  run('npm', 'install', '--no-audit', '--no-fund', '--ignore-scripts')
}

/** Only what Git knows is published, because running an example may leave a secret in its folder. */
function readTree(): Tree {
  const listed = execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' }).split('\0')
  return {
    files: listed.filter((path) => path !== '' && existsSync(join(root, path))),
    read: (path) => readFileSync(join(root, path), 'utf8'),
  }
}

function configure(settings: Settings): void {
  const folder = join(source, '.vitepress')
  for (const name of ['config.ts', 'markdown.ts', 'search.ts', 'theme.css', 'landing.css'])
    cpSync(join(root, 'scripts/site', name), join(folder, name))
  const theme = "export { default } from 'vitepress/theme'\nimport '../theme.css'\nimport '../landing.css'\n"
  write(folder, [
    ['settings.json', JSON.stringify(settings)],
    ['theme/index.js', theme],
  ])
}

/** The copy learns where the site is. Under `mandate playground` there is none to return to. */
async function addPlayground(): Promise<void> {
  await buildPlayground()
  const folder = join(source, 'public/playground')
  cpSync(join(root, 'lib/playground'), folder, { recursive: true })
  const page = readFileSync(join(folder, 'index.html'), 'utf8')
  write(folder, [['index.html', page.replace('<title>', '<link rel="home" href="../" />\n    <title>')]])
}

async function build(): Promise<void> {
  install()
  rmSync(source, { recursive: true, force: true })
  const { pages: written, pictures } = collectPages(readTree(), repository)
  const pages = new Map([...written, ...withGuides(generateApi(root, site), written)])
  write(source, pages)
  for (const path of pictures) cpSync(join(root, path), join(source, path))
  configure({ base, repository, sidebar: sidebarsOf(pages) })
  await addPlayground()
  run('npx', 'vitepress', 'build', 'pages')
  write(html, llmsFiles(pages, address))
  for (const path of pictures) cpSync(join(root, path), join(html, path))
}

const { values } = parseArgs({ options: { build: { type: 'boolean' }, serve: { type: 'boolean' } } })
if (values.serve !== true) await build()
const dead = deadLinks(html, address)
if (dead.length > 0) {
  console.error(`These links have no target:\n${dead.join('\n')}`)
  process.exitCode = 1
} else if (values.build !== true) {
  const server = await preview({
    configFile: false,
    root: site,
    base,
    appType: 'mpa',
    build: { outDir: html },
    preview: { host: '127.0.0.1' },
  })
  server.printUrls()
}
