/** The types of JSON fields and of the messages on diagnostics channels, as the compiler sees them where they are written. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isCallExpression, isInterfaceDeclaration, type Node } from 'typescript/ast'
import { API, TypeFlags, type Checker, type Type } from 'typescript/sync'
import { root } from '../../scripts/check/steps.mjs'
import { commandFields, routeFields } from '../../src/cli/json/fields.ts'
import type { Fields } from '../../src/cli/json/written.ts'

const CHANNELS = join(root, 'src/observability/channels.ts')
const RESULTS: Readonly<Record<string, Fields>> = { ...commandFields, ...routeFields }

export function fieldTypes(): string[] {
  const writers = globSync('src/cli/**/*.ts', { cwd: root, exclude: ['**/*.test.ts'] })
    .map((path) => join(root, path))
    .filter((path) => /printResult\(|routeFields\[/.test(readFileSync(path, 'utf8')))
  using api = new API({ cwd: root })
  const { options } = api.parseConfigFile(join(root, 'tsconfig.json'))
  const program = api.createProgram([CHANNELS, ...writers], options)
  const { checker } = program.getProject()
  const nodesOf = (path: string) => descendants(program.getSourceFile(path)!)

  const written = writers.flatMap(nodesOf).flatMap((node) => resultsWrittenBy(checker, node))
  const results = Object.entries(RESULTS).flatMap(([name, fields]) => {
    const types = written.filter(({ result }) => result === name).map(({ type }) => type)
    if (types.length === 0) throw new Error(`no call writes the JSON of ${name}`)
    return linesOf(checker, `${name} `, fields, types)
  })

  const messages = nodesOf(CHANNELS)
    .filter(isInterfaceDeclaration)
    .find(({ name }) => name.text === 'ChannelMessages')!
  const channels = checker.getPropertiesOfType(checker.getTypeAtLocation(messages)).flatMap((channel) => {
    const type = checker.getTypeOfSymbol(channel)
    const names = checker.getPropertiesOfType(type).map(({ name }) => name)
    return [
      ...names.map((name) => `channel ${channel.name} .${name}`),
      ...linesOf(checker, `${channel.name} `, Object.fromEntries(names.map((name) => [name, true])), [type]),
    ]
  })
  return [...results, ...channels]
}

function descendants(node: Node): Node[] {
  const all = [node]
  node.forEachChild((child) => void all.push(...descendants(child)))
  return all
}

/** Understands `printResult('leader', value)` and `written(routeFields['/leader'], value)`. */
function resultsWrittenBy(checker: Checker, node: Node): { result: string; type: Type }[] {
  if (!isCallExpression(node)) return []
  const [first, value] = node.arguments
  const [call, route] = /^printResult\(|^written\(routeFields\['(.*?)'/.exec(node.getText()) ?? []
  if (call === undefined || first === undefined || value === undefined) return []
  const results = route === undefined ? wordsOf(alternatives(checker.getTypeAtLocation(first))) : [route]
  return results.map((result) => ({ result, type: checker.getTypeAtLocation(value) }))
}

/**
 * Each line is something that a reader may rely on, so that a break removes a line and an addition does not. `type`
 * gives all kinds of values that a field can have, `always` says that it is neither null nor absent, and `value` lists
 * one of its words.
 */
function linesOf(checker: Checker, parent: string, fields: Fields, owners: readonly Type[]): string[] {
  return Object.entries(fields).flatMap(([name, inner]) => {
    const path = `${parent}.${name}`
    const symbols = owners.flatMap(alternatives).map((owner) => checker.getPropertyOfType(owner, name))
    const all = symbols.flatMap((symbol) => (symbol ? alternatives(checker.getTypeOfSymbol(symbol)) : []))
    const types = all.filter(({ flags }) => !(flags & (TypeFlags.Null | TypeFlags.Undefined)))
    if (types.length === 0) throw new Error(`the compiler knows no type for ${path}`)
    const items = types.flatMap((type) => itemsOf(checker, type) ?? [type])
    const kinds = new Set(types.map((type) => kindOf(checker, type)))
    const objects = items.filter((type) => kindOf(checker, type) === 'object')
    return [
      `type ${path} ${[...kinds].toSorted().join(' or ')}`,
      ...(symbols.includes(undefined) || types.length < all.length ? [] : [`always ${path}`]),
      ...wordsOf(items).map((word) => `value ${path} ${word}`),
      ...(inner === true ? [] : linesOf(checker, path, inner, objects)),
    ]
  })
}

const alternatives = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type])

const wordsOf = (types: readonly Type[]): string[] =>
  types.flatMap((type) => (type.isStringLiteralType() && type.value !== '' ? [type.value] : []))

/** Undefined unless the type is a list. */
const itemsOf = (checker: Checker, type: Type): readonly Type[] | undefined =>
  checker.isArrayLikeType(type) ? alternatives(type.getNumberIndexType()!) : undefined

function kindOf(checker: Checker, type: Type): string {
  if (type.flags & TypeFlags.StringLike) return 'string'
  if (type.flags & TypeFlags.NumberLike) return 'number'
  if (type.flags & TypeFlags.BooleanLike) return 'boolean'
  if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection))) return checker.typeToString(type)
  const items = itemsOf(checker, type)?.map((item) => kindOf(checker, item))
  return items === undefined ? 'object' : `list of ${[...new Set(items)].toSorted().join(' or ')}`
}
