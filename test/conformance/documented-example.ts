import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const root = new URL('../../', import.meta.url)

/** Loads the module in the first `ts` block after `heading` of a page. */
export function documentedExample<Exports>(page: string, heading: string): Promise<Exports> {
  return importWithSources(page + heading, documentedCode(page, heading))
}

/** The first block in `language` after `heading` of a page. */
export function documentedCode(page: string, heading: string, language = 'ts'): string {
  const text = readFileSync(new URL(`docs/${page}.md`, root), 'utf8')
  const section = text.slice(text.indexOf(heading))
  const example = new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\`$`, 'm').exec(section)?.[1]
  if (!text.includes(heading) || example === undefined)
    throw new Error(`docs/${page}.md has no example ${heading}`)
  return example
}

/** Loads a module of `examples/`. A test can `edit` its text first. */
export function exampleFile<Exports>(path: string, edit = (text: string) => text): Promise<Exports> {
  const text = readFileSync(new URL(`examples/${path}`, root), 'utf8')
  const edited = edit(text)
  return importWithSources(edited === text ? path : `${path}-edited`, edited)
}

/** Runs a module with the sources of the library in place of its build. */
export async function importWithSources<Exports>(name: string, code: string): Promise<Exports> {
  const folder = new URL(`.cache/examples/`, root)
  mkdirSync(folder, { recursive: true })
  const file = fileURLToPath(new URL(`${name.replaceAll(/\W+/g, '-')}.ts`, folder))
  writeFileSync(
    file,
    code.replaceAll(/'mandate(\/\w+)?'/g, (_, entry?: string) => JSON.stringify(sourceOf(entry))),
  )
  return (await import(/* @vite-ignore */ file)) as Exports
}

function sourceOf(entry = ''): string {
  const backend = new URL(`src/backends${entry}.ts`, root)
  return fileURLToPath(existsSync(backend) ? backend : new URL(`src${entry}/index.ts`, root))
}
