import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const root = new URL('../../', import.meta.url)

/** Loads the module in the first `ts` block after `heading` of a page, and runs it with the sources of the library. */
export async function documentedExample<Exports>(page: string, heading = ''): Promise<Exports> {
  const text = readFileSync(new URL(`docs/${page}.md`, root), 'utf8')
  const section = text.slice(text.indexOf(heading))
  const example = /^```ts\n([\s\S]*?)^```$/m.exec(section)?.[1]
  if (!text.includes(heading) || example === undefined)
    throw new Error(`docs/${page}.md has no example ${heading}`)
  const folder = new URL(`.cache/examples/`, root)
  mkdirSync(folder, { recursive: true })
  const file = fileURLToPath(new URL(`${(page + heading).replaceAll(/\W+/g, '-')}.ts`, folder))
  const sourceOf = (entry = ''): string => fileURLToPath(new URL(`src${entry}/index.ts`, root))
  writeFileSync(
    file,
    example.replaceAll(/'mandate(\/(?:jobs|testing))?'/g, (_, entry?: string) => `'${sourceOf(entry)}'`),
  )
  return (await import(/* @vite-ignore */ file)) as Exports
}
