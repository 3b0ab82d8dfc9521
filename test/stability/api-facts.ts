/**
 * Splits `api.txt` into facts on which a program may rely, such as "`LockKind` is `'lease'`". Growth only adds facts,
 * whereas a break loses one.
 *
 * What counts as growth depends on the way in which a value flows. A type that users pass may accept more, but must not
 * gain a required member. A type that they receive may gain members and words, but must not become wider in another way.
 */
import { parseSync, type ESTree } from 'rolldown/utils'
import { childrenOf, namesIn } from './declaration-file.ts'

const EXPORTS = /^('.*') exports\n((?: {2}.*\n)*)/gm
/** What counts in a `@default`, so that the words around it may change. */
const LITERAL = /'[\w.:/-]*'|\b\d[\d_.]*\b|\b(?:true|false|Infinity)\b/g
/** Users pass these back, but do not implement them, so they may gain members (see docs/reference/stability.md). */
const MADE_BY_MANDATE = ['Backend', 'Election', 'Leadership', 'MandateErrorDetails', 'MemorySpace']

type Flow = 'passed' | 'received'
type MaybeNode = ESTree.Node | null | undefined

export function apiFacts(report: string): string[] {
  const exported = [...report.matchAll(EXPORTS)].flatMap(([, entry, names = '']) =>
    (names.match(/\S.*/g) ?? []).map((name) => ({ entry, name })),
  )
  const values = exported.flatMap(({ name }) => (name.startsWith('type ') ? [] : name.split(' as ')[0]!))
  return [
    ...exported.map(({ entry, name }) => `${entry} exports ${name}`),
    ...new Declarations(report.replaceAll(EXPORTS, '')).factsFrom(values),
  ]
}

class Declarations {
  readonly #code: string
  readonly #byName: ReadonlyMap<string, readonly ESTree.Node[]>
  /** The flows in which each declaration has been reached. */
  readonly #flows = new Map<string, Set<Flow>>()
  readonly #facts = new Set<string>()

  constructor(code: string) {
    this.#code = code
    const { program, errors } = parseSync('api.d.ts', code)
    if (errors.length > 0) throw new Error(`the report cannot be read: ${errors[0]?.message}`)
    const distinct = new Map(program.body.map((node) => [this.#textOf(node), node]))
    this.#byName = Map.groupBy(distinct.values(), (node) => namesIn(node)[0] ?? '')
  }

  /** `values` are the exported functions, classes and constants. A type that none of them leads to may flow both ways. */
  factsFrom(values: readonly string[]): ReadonlySet<string> {
    for (const name of values) this.#reach(name, 'received')
    for (const name of new Set(this.#byName.keys()).difference(this.#flows))
      for (const flow of ['passed', 'received'] as const) this.#reach(name, flow)
    return this.#facts
  }

  #reach(name: string, wanted: Flow): void {
    const flow = MADE_BY_MANDATE.includes(name) ? 'received' : wanted
    const flows = this.#flows.getOrInsert(name, new Set())
    if (flows.has(flow)) return
    flows.add(flow)
    const facts = (this.#byName.get(name) ?? []).flatMap((node) => this.#ofDeclaration(node, name, flow))
    // Overloads and the variants of a union share their paths. Without the count, one would hide a change of another.
    for (const [fact, repeats] of Map.groupBy(facts, (each) => each))
      for (const at of repeats.keys()) this.#facts.add(at === 0 ? fact : `${fact} (${at + 1} times)`)
  }

  #ofDeclaration(node: ESTree.Node, name: string, flow: Flow): string[] {
    if (node.type === 'VariableDeclaration') return this.#ofType(typeOf(node.declarations[0]?.id), name, flow)
    if (node.type === 'TSTypeAliasDeclaration')
      return [...this.#ofGenerics(node, name), ...this.#ofType(node.typeAnnotation, name, flow)]
    if (node.type !== 'TSInterfaceDeclaration' && node.type !== 'ClassDeclaration')
      return this.#ofPart(node, name, flow)
    const parents = node.type === 'TSInterfaceDeclaration' ? node.extends : [node.superClass ?? []].flat()
    return [
      ...this.#ofGenerics(node, name),
      ...this.#ofObject(node.body.body, parents, name, flow),
      ...parents.flatMap((parent) => this.#ofPart(parent, name, flow)),
    ]
  }

  /** The facts of a whole type, such as that of a member. */
  #ofType(node: MaybeNode, path: string, flow: Flow): string[] {
    const alternatives = alternativesOf(node)
    const kinds = listed(alternatives.map((each) => this.#kindOf(each)))
    return [
      ...(flow === 'received' && alternatives.length > 0 ? [`${path} is only ${kinds}`] : []),
      ...alternatives.flatMap((each) => this.#ofPart(each, path, flow)),
    ]
  }

  #ofPart(node: ESTree.Node, path: string, flow: Flow): string[] {
    if ('params' in node && 'returnType' in node)
      return [...this.#ofGenerics(node, path), ...this.#ofFunction(node.params, node.returnType, path, flow)]
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- any other type is one fact
    switch (node.type) {
      case 'TSTypeOperator':
        return [`${path} is ${node.operator}`, ...this.#ofParts([node.typeAnnotation], path, flow)]
      case 'TSArrayType':
        return this.#ofType(node.elementType, `${path}[]`, flow)
      case 'TSIntersectionType':
        return [...this.#ofObject([], node.types, path, flow), ...this.#ofParts(node.types, path, flow)]
      case 'TSTupleType':
        return this.#ofParts(node.elementTypes, path, flow)
      case 'TSTypeLiteral':
        return this.#ofObject(node.members, [], path, flow)
      case 'TSTypeReference':
        return this.#ofReference(node.typeName, node.typeArguments?.params, path, flow)
      case 'TSInterfaceHeritage':
        return this.#ofReference(node.expression, node.typeArguments?.params, path, flow)
      default:
        this.#reachAllIn(node, flow)
        return [`${path} is ${this.#textOf(node)}`]
    }
  }

  #ofParts(nodes: readonly ESTree.Node[], path: string, flow: Flow): string[] {
    return nodes.flatMap(alternativesOf).flatMap((each) => this.#ofPart(each, path, flow))
  }

  #ofReference(target: ESTree.Span, types: readonly ESTree.Node[] = [], path: string, flow: Flow): string[] {
    const name = this.#textOf(target)
    this.#reach(name, flow)
    const inner = types.flatMap((type, at) => this.#ofType(type, `${path} ${name}<${at}>`, flow))
    return [`${path} is ${name}`, ...inner]
  }

  /** Users pass the arguments of a function that they receive, and receive those of a callback that they pass. */
  #ofFunction(parameters: readonly ESTree.Node[], result: MaybeNode, path: string, flow: Flow): string[] {
    const required = parameters.filter((each) => each.type !== 'RestElement' && !isOptional(each))
    const opposite = flow === 'passed' ? 'received' : 'passed'
    return [
      `${path} needs ${required.length} arguments`,
      ...parameters.flatMap((parameter, at) => this.#ofType(typeOf(parameter), `${path}(${at})`, opposite)),
      ...this.#ofType(result, `${path}()`, flow),
    ]
  }

  #ofGenerics(node: ESTree.Node, path: string): string[] {
    const parameters = ('typeParameters' in node && node.typeParameters?.params) || []
    return parameters.flatMap((parameter, at) => [
      ...this.#ofType(parameter.constraint, `${path}<${at}>`, 'passed'),
      ...this.#ofType(parameter.default, `${path}<${at}> by default`, 'received'),
    ])
  }

  /** A further parent counts as a required member, because it may bring some. */
  #ofObject(
    members: readonly ESTree.Node[],
    parents: readonly ESTree.Node[],
    path: string,
    flow: Flow,
  ): string[] {
    const required = members.filter((member) => !isOptional(member)).map((member) => this.#keyOf(member))
    const needed = listed([...required, ...parents.map((parent) => `all of ${this.#kindOf(parent)}`)])
    return [
      ...(flow === 'passed' ? [`${path} needs ${needed || 'nothing'}`] : []),
      ...members.flatMap((member) => this.#ofMember(member, `${path}.${this.#keyOf(member)}`, flow)),
    ]
  }

  #ofMember(member: ESTree.Node, path: string, flow: Flow): string[] {
    const byDefault = this.#lineBefore(member.start).split('// @default ')[1] ?? ''
    const type =
      member.type === 'MethodDefinition' ? member.value : 'params' in member ? member : typeOf(member)
    return [
      `${path} is ${isOptional(member) ? 'optional' : 'required'}`,
      ...(byDefault.match(LITERAL) ?? []).map((value) => `${path} defaults to ${value}`),
      ...this.#ofType(type, path, flow),
    ]
  }

  #reachAllIn(node: ESTree.Node, flow: Flow): void {
    if (node.type === 'TSTypeReference') this.#reach(this.#textOf(node.typeName), flow)
    if (node.type === 'TSTypeQuery') this.#reach(this.#textOf(node.exprName), 'received')
    for (const child of childrenOf(node)) this.#reachAllIn(child, flow)
  }

  /** Leaves out what may grow inside an alternative, and what has facts of its own. */
  #kindOf(node: ESTree.Node): string {
    if ('params' in node) return 'a function'
    if (node.type === 'TSTypeReference') return this.#textOf(node.typeName)
    if (node.type === 'TSInterfaceHeritage') return this.#textOf(node.expression)
    if (node.type === 'TSTypeOperator') return this.#kindOf(node.typeAnnotation)
    if (node.type === 'TSArrayType' || node.type === 'TSTupleType') return 'a list'
    if (node.type === 'TSTypeLiteral' || node.type === 'TSIntersectionType') return 'an object'
    return /^['"]/.test(this.#textOf(node)) ? 'a word' : this.#textOf(node)
  }

  #keyOf(member: ESTree.Node): string {
    return 'key' in member ? this.#textOf(member.key) : member.type
  }

  #textOf({ start, end }: ESTree.Span): string {
    return this.#code.slice(start, end).replaceAll(/\s+/g, ' ')
  }

  #lineBefore(offset: number): string {
    const end = this.#code.lastIndexOf('\n', offset)
    return this.#code.slice(this.#code.lastIndexOf('\n', end - 1) + 1, end)
  }
}

function alternativesOf(node: MaybeNode): readonly ESTree.Node[] {
  if (node === null || node === undefined) return []
  if (node.type === 'TSTypeAnnotation' || node.type === 'TSParenthesizedType')
    return alternativesOf(node.typeAnnotation)
  return node.type === 'TSUnionType' ? node.types.flatMap(alternativesOf) : [node]
}

const listed = (words: readonly string[]): string => [...new Set(words)].toSorted().join(', ')

const isOptional = (node: ESTree.Node): boolean => 'optional' in node && node.optional === true

const typeOf = (node: MaybeNode) => (node && 'typeAnnotation' in node ? node.typeAnnotation : undefined)
