/** Reads a `.d.ts` file, without the parts that a docstring marks as `@internal` or `@experimental`. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseSync, type ESTree } from 'rolldown/utils'

/** A name as a file uses it, or with `isExport` as it exports it. */
export interface Reference {
  readonly path: string
  readonly name: string
  readonly isExport: boolean
}

export interface Declaration {
  readonly name: string
  /** Of its comments, only the defaults are left. */
  readonly text: string
  readonly uses: readonly Reference[]
}

export interface DeclarationFile {
  /** Overloads, and a type and a value of one name, are declarations of their own. */
  readonly declarations: readonly Declaration[]
  readonly imports: ReadonlyMap<string, Reference>
  readonly exports: ReadonlyMap<string, Reference & { readonly isOnlyType: boolean }>
}

type Span = Pick<ESTree.Node, 'start' | 'end'>

const MEMBERS = /^(TS(Property|Method)Signature|(TSAbstract)?(Property|Method)Definition)$/
/** The fields of a node that hold the name of a type or a value. */
const NAMING_FIELDS = ['typeName', 'exprName', 'expression', 'superClass']

export function readDeclarationFile(path: string): DeclarationFile {
  const source = new Source(path)
  const declarations: Declaration[] = []
  const imports = new Map<string, Reference>()
  const exports = new Map<string, Reference & { readonly isOnlyType: boolean }>()
  for (const statement of source.statements.filter((each) => !source.isLeftOut(each))) {
    if (statement.type === 'ExportDefaultDeclaration') throw new Error(`${path} has a default export`)
    if (statement.type === 'ExportAllDeclaration') {
      for (const [name, target] of readDeclarationFile(source.reference('*', statement.source.value).path)
        .exports)
        exports.set(name, { ...target, isOnlyType: target.isOnlyType || statement.exportKind === 'type' })
      continue
    }
    if (statement.type === 'ImportDeclaration') {
      for (const each of statement.specifiers)
        if (each.type === 'ImportSpecifier')
          imports.set(each.local.name, source.reference(nameOf(each.imported), statement.source.value))
      continue
    }
    const isExported = statement.type === 'ExportNamedDeclaration'
    if (isExported)
      for (const { exported, local, exportKind } of statement.specifiers) {
        const isOnlyType = statement.exportKind === 'type' || exportKind === 'type'
        exports.set(nameOf(exported), {
          ...source.reference(nameOf(local), statement.source?.value),
          isOnlyType,
        })
      }
    const declared = isExported ? statement.declaration : statement
    for (const name of declared === null ? [] : namesIn(declared)) {
      declarations.push({ name, ...source.contentsOf(declared!) })
      if (isExported) exports.set(name, { ...source.reference(name), isOnlyType: false })
    }
  }
  return { declarations, imports, exports }
}

class Source {
  readonly statements: readonly (ESTree.Statement | ESTree.Directive)[]
  readonly #path: string
  readonly #text: string
  readonly #comments: readonly (Span & { readonly value: string })[]

  constructor(path: string) {
    this.#path = path
    this.#text = readFileSync(path, 'utf8')
    const { program, comments, errors } = parseSync(path, this.#text)
    if (errors.length > 0) throw new Error(`${path}: ${errors[0]?.message}`)
    this.statements = program.body
    this.#comments = comments
  }

  /** The path of a package is its specifier. */
  reference(name: string, specifier?: string): Reference {
    if (specifier === undefined) return { path: this.#path, name, isExport: false }
    const file = join(dirname(this.#path), specifier.replace(/\.[jt]s$/, '.d.ts'))
    return { path: specifier.startsWith('.') ? file : specifier, name, isExport: true }
  }

  isLeftOut(node: Span): boolean {
    return /@(internal|experimental)\b/.test(this.#docstringOf(node)?.value ?? '')
  }

  contentsOf(declared: ESTree.Node): Omit<Declaration, 'name'> {
    const cuts: Span[] = []
    const uses: Reference[] = []
    const visit = (node: ESTree.Node): void => {
      if (MEMBERS.test(node.type) && (this.isLeftOut(node) || isPrivate(node)))
        return void cuts.push({ start: this.#docstringOf(node)?.start ?? node.start, end: node.end })
      if (node.type === 'TSImportType' && node.qualifier !== null)
        uses.push(this.reference(nameOf(node.qualifier), node.source.value))
      for (const [field, value] of Object.entries(node)) {
        const isName = NAMING_FIELDS.includes(field) || (field === 'key' && Reflect.get(node, 'computed'))
        for (const child of [value].flat().filter(isNode)) {
          if (isName) uses.push(this.reference(nameOf(child)))
          visit(child)
        }
      }
    }
    visit(declared)
    const kept = [...cuts.toSorted((a, b) => a.start - b.start), { start: declared.end, end: 0 }].map(
      ({ start }, index, all) => this.#text.slice(all[index - 1]?.end ?? declared.start, start),
    )
    return { text: tidied(kept.join('')), uses }
  }

  #docstringOf({ start }: Span) {
    const comment = this.#comments.findLast(({ end }) => end <= start)
    return comment !== undefined && this.#text.slice(comment.end, start).trim() === '' ? comment : undefined
  }
}

/** Nothing that is left depends on the wording of a docstring, or on the file in which a type lives. */
function tidied(text: string): string {
  const defaultIn = (comment: string) =>
    /@default [^@]*/.exec(comment.replaceAll(/\s*\n\s*\*|\*?\/$/g, ''))?.[0]
  return text
    .replaceAll(/\/\*\*[^]*?\*\//g, (comment) => defaultIn(comment)?.trim().replace(/^/, '// ') ?? '')
    .replaceAll(/import\(['"]\.[^)]*\)\./g, '')
    .replace(/^declare /, '')
    .replaceAll(/^.{120,}$/gm, withOneWordPerLine)
    .replaceAll(/\n\s*(?=\n)/g, '')
}

/** So that a diff shows which word of a long list or union has changed. */
const withOneWordPerLine = (line: string): string => line.replaceAll(/(?<=['"](?:,| \|)) (?=['"])/g, '\n    ')

const isNode = (value: unknown): value is ESTree.Node =>
  typeof Reflect.get(Object(value), 'type') === 'string'

const isPrivate = (node: ESTree.Node): boolean => Reflect.get(node, 'accessibility') === 'private'

export const childrenOf = (node: ESTree.Node): ESTree.Node[] => Object.values(node).flat().filter(isNode)

export function namesIn(declared: ESTree.Node): string[] {
  if (declared.type === 'VariableDeclaration') return declared.declarations.map(({ id }) => nameOf(id))
  const id: unknown = Reflect.get(declared, 'id')
  return isNode(id) ? [nameOf(id)] : []
}

/** Of `A.B`, that is `A`. */
function nameOf(node: ESTree.Node): string {
  if (node.type === 'TSQualifiedName') return nameOf(node.left)
  if (node.type === 'MemberExpression') return nameOf(node.object)
  return node.type === 'Identifier' ? node.name : ''
}
