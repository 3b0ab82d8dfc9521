// The API reference, which TypeDoc generates from the docstrings: one page for each entry point.
import { execFileSync } from 'node:child_process'
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { entries } from '../entries.mjs'
import type { Pages } from './pages.ts'

const OPTIONS = {
  // The second plugin adds the types that are not exported, but that a declaration mentions.
  plugin: ['typedoc-plugin-markdown', 'typedoc-plugin-missing-exports', './typedoc-plugin.ts'],
  placeInternalsInOwningModule: true,
  skipErrorChecking: true,
  logLevel: 'Warn',
  out: 'out',
  router: 'application',
  readme: 'none',
  entryFileName: 'index.md',
  groupOrder: [
    'The application',
    'Functions',
    'Methods',
    'Classes',
    'Interfaces',
    'Type Aliases',
    'Variables',
    '*',
  ],
  // Many defaults are words, which would be shown as code.
  jsDocCompatibility: { defaultTag: false },
  disableSources: true,
  excludeExternals: true,
  expandObjects: true,
  expandParameters: true,
  hideBreadcrumbs: true,
  hidePageHeader: true,
  pageTitleTemplates: { member: '{name}' },
  sanitizeComments: true,
  useCodeBlocks: true,
  useCustomAnchors: true,
  parametersFormat: 'table',
  classPropertiesFormat: 'table',
  // Most of our methods are properties, whose examples and paragraphs do not fit into a Markdown table.
  interfacePropertiesFormat: 'htmlTable',
  typeAliasPropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideInherited: true, hideModifiers: true, hideOverrides: true },
}

const INTRODUCTION = `# Generated API reference

These pages are generated from the package's declarations. They list everything that it exports, and also the types that
those declarations mention but that you cannot import.

Most programs need only [\`createMandate()\`](mandate/app.md#createmandate), the methods of
[the application](mandate/application.md) that it returns, and one backend. The
[manual's API page](../docs/reference/api.md) is a shorter place to start.
`

/** What several entry points export is described on the page of the first, which should be the one that most people use. */
const modules = entries.toSorted(
  (a, b) => Number(b.specifier === 'mandate/app') - Number(a.specifier === 'mandate/app'),
)

/** `tools` is the folder in which TypeDoc is installed. */
export function generateApi(root: string, tools: string): Pages {
  const folder = join(tools, 'api')
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  cpSync(join(import.meta.dirname, 'typedoc-plugin.ts'), join(folder, 'typedoc-plugin.ts'))
  // TypeDoc names a module after its file, unless its comment gives it the name that users import.
  const entryPoints = modules.map(({ specifier, source }, at) => {
    const [path, original] = [join(folder, `${at}.ts`), join(root, source)]
    const comment = /^\/\*\*(?:(?!\*\/)[^])*(?=@module)/.exec(readFileSync(original, 'utf8'))?.[0] ?? '/** '
    writeFileSync(path, `${comment}@module ${specifier} */\nexport * from '${relative(folder, original)}'\n`)
    return path
  })
  const { compilerOptions } = JSON.parse(readFileSync(join(root, 'tsconfig.base.json'), 'utf8')) as {
    readonly compilerOptions: object
  }
  // TypeDoc's compiler is older than ours, and knows our target only as `esnext`.
  const project = {
    compilerOptions: { ...compilerOptions, target: 'esnext', lib: ['esnext'] },
    files: entryPoints,
    typedocOptions: { ...OPTIONS, entryPoints },
  }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(project))
  execFileSync('npx', ['typedoc'], { cwd: folder, stdio: 'inherit' })

  const out = join(folder, 'out')
  const pages = new Map(
    globSync('**/*.md', { cwd: out }).map((path) => [
      `api/${path}`,
      withReExportsFirst(readFileSync(join(out, path), 'utf8')),
    ]),
  )
  const list = modules.map(({ specifier }) => `- [\`${specifier}\`](${specifier}.md)\n`).join('')
  return pages.set('api/index.md', `${INTRODUCTION}\n${list}`)
}

/**
 * TypeDoc ends a page with a heading for each name that another page describes. That would hide `createMandate` at the
 * bottom of the root's page, so these names become one paragraph at the top. Functions come before types.
 */
function withReExportsFirst(page: string): string {
  const [own = '', references] = page.split(/^## References$/m)
  if (references === undefined) return page
  const found = [...references.matchAll(/^### (\S+).*\n\n.*\]\((.*)\)$/gm)]
  const isType = ([, name = '']: RegExpExecArray): number => Number(/^[A-Z]/.test(name))
  const links = found.toSorted((a, b) => isType(a) - isType(b)).map(([, name, href]) => `[${name}](${href})`)
  return own.replace(
    /^(?=## )|(?![^])/m,
    () => `These exports are described on other pages: ${links.join(' · ')}\n\n`,
  )
}
