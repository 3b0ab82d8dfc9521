/**
 * Splits `api.txt` into facts on which a program may rely, such as "`LockKind` is `'lease'`". A new export, member,
 * overload, optional parameter or value of a union only adds facts, whereas removing or changing one loses a fact.
 */
import { parseSync, type ESTree } from 'rolldown/utils'

const EXPORTS = /^('.*') exports\n((?: {2}.*\n)*)/gm
/** What counts in a `@default`, so that the words around it may change. */
const LITERAL = /'[\w.:/-]*'|\b\d[\d_.]*\b|\b(?:true|false|Infinity)\b/g

export function apiFacts(report: string): string[] {
  const exported = [...report.matchAll(EXPORTS)].flatMap(([, entry, names = '']) =>
    (names.match(/\S.*/g) ?? []).map((name) => `${entry} exports ${name}`),
  )
  const code = report.replaceAll(EXPORTS, '')
  const { program, errors } = parseSync('api.d.ts', code)
  if (errors.length > 0) throw new Error(`the report cannot be read: ${errors[0]?.message}`)
  const textOf = ({ start, end }: ESTree.Span) => code.slice(start, end).replaceAll(/\s+/g, ' ')
  function lineBefore(offset: number): string {
    const end = code.lastIndexOf('\n', offset)
    return code.slice(code.lastIndexOf('\n', end - 1) + 1, end)
  }

  function factsOf(node: ESTree.Node | null | undefined, path: string): string[] {
    const ofEach = (nodes: readonly ESTree.Node[] = []) => nodes.flatMap((each) => factsOf(each, path))
    if (node === null || node === undefined) return []
    if ('params' in node && 'returnType' in node) return ofFunction(node.params, node.returnType, path)
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- any other type is one fact
    switch (node.type) {
      case 'TSTypeAnnotation':
      case 'TSParenthesizedType':
        return factsOf(node.typeAnnotation, path)
      case 'TSTypeOperator':
        return [`${path} is ${node.operator}`, ...factsOf(node.typeAnnotation, path)]
      case 'TSArrayType':
        return factsOf(node.elementType, `${path}[]`)
      case 'TSUnionType':
      case 'TSIntersectionType':
        return ofEach(node.types)
      case 'TSTupleType':
        return ofEach(node.elementTypes)
      case 'TSTypeLiteral':
        return node.members.flatMap((member) => ofMember(member, path))
      case 'TSTypeReference':
        return ofReference(node.typeName, node.typeArguments?.params, path)
      case 'TSInterfaceHeritage':
        return ofReference(node.expression, node.typeArguments?.params, path)
      default:
        return [`${path} is ${textOf(node)}`]
    }
  }

  function ofReference(name: ESTree.Span, types: readonly ESTree.Node[] = [], path: string): string[] {
    const inner = types.flatMap((type, at) => factsOf(type, `${path} ${textOf(name)}<${at}>`))
    return [`${path} is ${textOf(name)}`, ...inner]
  }

  function ofFunction(
    parameters: readonly ESTree.Node[],
    result: ESTree.Node | null | undefined,
    path: string,
  ): string[] {
    const required = parameters.filter((each) => each.type !== 'RestElement' && !isOptional(each))
    return [
      `${path} needs ${required.length} arguments`,
      ...parameters.flatMap((parameter, at) => factsOf(typeOf(parameter), `${path}(${at})`)),
      ...factsOf(result, `${path}()`),
    ]
  }

  function ofMember(member: ESTree.Node, owner: string): string[] {
    const path = `${owner}.${'key' in member ? textOf(member.key) : member.type}`
    const byDefault = lineBefore(member.start).split('// @default ')[1] ?? ''
    const type =
      member.type === 'MethodDefinition' ? member.value : 'params' in member ? member : typeOf(member)
    return [
      `${path} is ${isOptional(member) ? 'optional' : 'required'}`,
      ...(byDefault.match(LITERAL) ?? []).map((value) => `${path} defaults to ${value}`),
      ...factsOf(type, path),
    ]
  }

  function ofDeclaration(node: ESTree.Node): string[] {
    if (node.type === 'VariableDeclaration')
      return node.declarations.flatMap(({ id }) => factsOf(typeOf(id), textOf(id).split(':')[0]!))
    const name = 'id' in node && node.id ? textOf(node.id) : ''
    if (node.type === 'TSTypeAliasDeclaration') return factsOf(node.typeAnnotation, name)
    if (node.type !== 'TSInterfaceDeclaration' && node.type !== 'ClassDeclaration') return factsOf(node, name)
    const parents = node.type === 'TSInterfaceDeclaration' ? node.extends : [node.superClass]
    return [
      ...parents.flatMap((parent) => factsOf(parent, name)),
      ...node.body.body.flatMap((member) => ofMember(member, name)),
    ]
  }

  return [...exported, ...program.body.flatMap(ofDeclaration)]
}

const isOptional = (node: ESTree.Node): boolean => 'optional' in node && node.optional === true

const typeOf = (node: ESTree.Node) => ('typeAnnotation' in node ? node.typeAnnotation : undefined)
