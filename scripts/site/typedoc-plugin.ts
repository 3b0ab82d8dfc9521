// A plugin of TypeDoc that gives the application a page of its own, with a heading for each method. api.ts copies it
// beside TypeDoc, which is not installed in the repository, so the few members that it uses are declared here.

interface Part {
  readonly kind: string
  readonly text: string
  readonly tag?: string
  readonly target?: Reflection
}

interface Comment {
  readonly summary: Part[]
  readonly blockTags: { readonly tag: string; readonly content: readonly Part[] }[]
}

interface Type {
  readonly declaration?: Reflection
  readonly types?: readonly Type[]
}

interface Reflection {
  name: string
  kind: number
  parent: Reflection
  comment?: Comment
  type?: Type | undefined
  readonly inheritedFrom?: unknown
  readonly flags: { setFlag(flag: number, isSet: boolean): void }
  signatures?: Reflection[]
  readonly children?: Reflection[]
  readonly parameters?: Reflection[]
}

interface Project {
  getChildByName(path: readonly string[]): Reflection | undefined
  removeReflection(reflection: Reflection): void
}

declare class Router {
  fullUrls: Map<Reflection, string>
  sluggers: Map<Reflection, unknown>
  sluggerConfiguration: unknown
  buildChildPages(reflection: Reflection, pages: object[]): void
  buildAnchors(reflection: Reflection, page: Reflection): void
}

interface TypeDoc {
  readonly converter: { on(event: 'resolveBegin', listener: (context: { project: Project }) => void): void }
  readonly renderer: { defineRouter(name: string, router: typeof Router): void }
}

const importTool = <T>(name: string) => import(name) as Promise<T>
const { Comment, CommentTag, ReflectionFlag, ReflectionKind, Slugger } = await importTool<{
  Comment: new (summary: readonly Part[]) => Comment
  CommentTag: new (tag: string, content: readonly Part[]) => Comment['blockTags'][number]
  ReflectionFlag: Record<'Readonly', number>
  ReflectionKind: Record<'Interface' | 'Method', number>
  Slugger: new (configuration: unknown) => unknown
}>('typedoc')
const { ModuleRouter } = await importTool<{ ModuleRouter: typeof Router }>('typedoc-plugin-markdown')

const text = (words: string): Part => ({ kind: 'text', text: words })
const linkTo = (target: Reflection): Part => ({
  kind: 'inline-tag',
  tag: '@linkcode',
  text: target.name,
  target,
})

class ApplicationRouter extends ModuleRouter {
  override buildChildPages(reflection: Reflection, pages: object[]): void {
    if (reflection.name !== 'Application' || reflection.kind !== ReflectionKind.Interface)
      return super.buildChildPages(reflection, pages)
    const url = 'mandate/application.md'
    this.fullUrls.set(reflection, url)
    this.sluggers.set(reflection, new Slugger(this.sluggerConfiguration))
    pages.push({ kind: 'reflection', model: reflection, url })
    for (const member of reflection.children ?? []) this.buildAnchors(member, reflection)
  }
}

/** The methods are declared as properties, because they are bound. TypeDoc would make each a row of a table. */
function turnIntoMethod(member: Reflection): void {
  const signatures = member.type?.declaration?.signatures
  if (signatures === undefined) return
  Object.assign(member, { kind: ReflectionKind.Method, signatures, type: undefined })
  member.flags.setFlag(ReflectionFlag.Readonly, false)
  for (const signature of signatures) Object.assign(signature, { name: member.name, parent: member })
}

/** TypeDoc shows no comment on the members of an object type within an intersection. */
function describeInlineOptions(parameter: Reflection): void {
  const options = parameter.type?.types?.flatMap(({ declaration }) => declaration?.children ?? []) ?? []
  const parts = options.flatMap(({ name, comment }) => {
    if (comment === undefined) return []
    const defaults = comment.blockTags.filter(({ tag }) => tag === '@default')
    const ending = defaults.flatMap(({ content }) => [text(' Default: '), ...content, text('. ')])
    return [{ kind: 'code', text: `\`${name}\`` }, text(': '), ...comment.summary, ...ending]
  })
  parameter.comment ??= new Comment(parts)
}

function presentApplication(project: Project): void {
  const [application, guarded, create] = ['Application', 'GuardedApplication', 'createMandate'].map(
    (name) => {
      const found = project.getChildByName(['mandate/app', name])
      if (found === undefined) throw new Error(`mandate/app no longer exports ${name}`)
      return found
    },
  ) as [Reflection, Reflection, Reflection]
  for (const member of guarded.children?.filter(({ inheritedFrom }) => inheritedFrom) ?? [])
    project.removeReflection(member)
  const members = application.children ?? []
  members.forEach(turnIntoMethod)
  const index = [...members, ...(guarded.children ?? [])]
    .filter(({ name }) => /^\w/.test(name))
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .flatMap((member, at) => [text(at === 0 ? '' : ' · '), linkTo(member)])
  application.comment?.summary.push(text('\n\n'), ...index)
  application.comment?.blockTags.push(new CommentTag('@group', [text('The application')]))
  for (const { comment, parameters = [] } of create.signatures ?? []) {
    comment?.blockTags.push(
      new CommentTag('@returns', [text('An '), linkTo(application), text(', with '), ...index]),
    )
    parameters.forEach(describeInlineOptions)
  }
}

export function load({ converter, renderer }: TypeDoc): void {
  renderer.defineRouter('application', ApplicationRouter)
  converter.on('resolveBegin', ({ project }) => presentApplication(project))
}
