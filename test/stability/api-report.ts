/** One text with the stable exports of each entry point, and with every declaration that they lead to. */
import { isAbsolute } from 'node:path'
import { readDeclarationFile } from './declaration-file.ts'
import type { Declaration, DeclarationFile, Reference } from './declaration-file.ts'

/** `entries` has the absolute path of each entry point's declarations, by what users import. */
export function apiReport(entries: Readonly<Record<string, string>>): string {
  const files = new Map<string, DeclarationFile>()
  const fileAt = (path: string) => files.getOrInsertComputed(path, readDeclarationFile)

  /** Empty for a global, a type parameter, a type of another package, and whatever is left out. */
  function resolve({ path, name, isExport }: Reference): readonly Declaration[] {
    if (!isAbsolute(path)) return []
    const { declarations, imports, exports } = fileAt(path)
    const next = (isExport ? exports : imports).get(name)
    if (next !== undefined) return resolve(next)
    return isExport ? [] : declarations.filter((each) => each.name === name)
  }

  const reached = new Set<Declaration>()
  const lists = Object.entries(entries).map(([specifier, path]) => {
    const lines = [...fileAt(path).exports].flatMap(([name, target]) => {
      const found = resolve(target)
      for (const each of found) reached.add(each)
      if (found[0] === undefined) return []
      const isType = target.isOnlyType || found.every(({ text }) => /^(interface|type) /.test(text))
      return `  ${isType ? 'type ' : ''}${found[0].name === name ? '' : `${found[0].name} as `}${name}`
    })
    return [`'${specifier}' exports`, ...lines.toSorted()].join('\n')
  })
  for (const { uses } of reached) for (const each of uses.flatMap(resolve)) reached.add(each)

  // The sort is stable, which keeps overloads in their order.
  const declarations = [...reached].toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
  return `${[...lists, ...declarations.map(({ text }) => text)].join('\n\n')}\n`
}
