// Leads from the generated API reference to the manual.
import { posix } from 'node:path'
import { titleOf } from './markdown.ts'
import type { Pages } from './pages.ts'

const APPLICATION = 'api/mandate/application.md'
const ERRORS = 'docs/reference/errors.md'

/** The entry points that each page of the manual explains. A backend's page is found by its name instead. */
const OF_MODULES = {
  'reference/api.md': 'mandate/app mandate/application',
  'reference/lower-level.md': 'mandate',
  'reference/urls.md': 'mandate/url',
  'guides/fencing.md': 'mandate/fencing',
  'guides/jobs.md': 'mandate/jobs',
  'guides/spread.md': 'mandate/spread',
  'guides/testing.md': 'mandate/testing mandate/memory',
  'operations/dashboard.md': 'mandate/dashboard',
  'reference/metrics.md#opentelemetry': 'mandate/opentelemetry',
}

/** The same for the members of the application. */
const OF_MEMBERS = {
  'guides/leader-work.md': 'loop',
  'guides/spread.md': 'spread',
  'guides/locks.md': 'lock tryLock acquireLock',
  'guides/jobs.md': 'cron',
  'guides/jobs.md#fixed-intervals': 'every',
  'guides/jobs.md#retry-pause-and-cancel': 'trigger retry pause resume cancel',
  'guides/jobs.md#a-schedule-for-each-customer': 'unschedule',
  'reference/jobs.md#forgetting': 'forget',
  'reference/jobs.md#a-jobs-record': 'last',
  'reference/jobs.md#records-and-metrics': 'state',
  'reference/jobs.md#other-schedulers': 'run shouldRun onComplete leadershipOf',
  'reference/metrics.md#prometheus': 'metrics',
  'operations/dashboard.md': 'dashboard',
  'operations/dashboard.md#the-verdict-as-data': 'status',
  'reference/api.md#starting-and-stopping': 'ready close closed',
  'reference/api.md#await-using': 'asyncDispose',
}

/** The same for the types of `mandate/app` to which those members lead. */
const OF_TYPES = {
  'reference/api.md#createmandate': 'MandateOptions',
  'reference/jobs.md#options': 'CronOptions JobOptions',
  'reference/jobs.md#triggers': 'TriggerOptions',
  'guides/leader-work.md': 'LoopOptions',
  'guides/spread.md': 'SpreadWorkOptions',
  'reference/locks.md#options': 'LockOptions LockListOptions',
  'reference/locks.md#the-lock': 'Lock ReleasableLock',
  'reference/locks.md#lists': 'LockList ReleasableLockList',
}

/** The heading of a method, or the anchor and the name of a property in its table. */
const MEMBER = /^### \W*(\w+).*$|^<a id="property-\w+"><\/a> `(\w+)`$/gm
const TYPE = /^### (\w+) \{.*$/gm
/** TypeDoc prints such a type as code, in which nothing is a link. */
const DERIVED_TYPE = /^type \w+ = Omit<(\w+), .*\n```$/gm
/** The first paragraph under "Throws". */
const THROWS = /(?<=^#+ Throws\n\n)(?:.+\n)+/gm
/** A docstring names a page by its path, as code or as plain text. */
const CITED_PAGE = /`?\b(docs\/[\w/-]+\.md)`?/g

function guideIn(guides: Readonly<Record<string, string>>, name: string): string | undefined {
  return Object.keys(guides).find((guide) => guides[guide]?.split(' ').includes(name))
}

/** Gives each clause a line of its own, and links each error code to its explanation. */
function withLinkedErrors(paragraph: string, errorsPage: string, href: string): string {
  return paragraph
    .replaceAll(/(?<=;)\s(?=\S)|(?<=\.)\s(?=[A-Z])/g, '<br>\n')
    .replaceAll(/`?\b([A-Z][A-Z_]{3,})\b`?/g, (found, code: string) =>
      errorsPage.includes(`\n### ${code}\n`) ? `[\`${code}\`](${href}#${code.toLowerCase()})` : found,
    )
}

/** @throws if an entry point or a member of the application has no guide */
export function withGuides(api: Pages, manual: Pages): Pages {
  const linked = api.entries().map(([path, page]) => {
    const hrefOf = (target: string): string => posix.relative(posix.dirname(path), target)
    const linkTo = (target: string): string => {
      const title = titleOf(manual.get(target.replace(/#.*/, '')) ?? '').replace(/: .*/, '')
      return `[${title}](${hrefOf(target)})`
    }
    const pointer = (name: string, guide: string | undefined): string => {
      if (guide === undefined) throw new Error(`${name} needs a guide in scripts/site/guides.ts`)
      return `\n\nIn the manual: ${linkTo(`docs/${guide}`)}`
    }
    const module = path.slice('api/'.length, -'.md'.length)
    if (module === 'index') return [path, page] as const
    const ofBackend = `backends/${posix.basename(path)}`
    const guide = guideIn(OF_MODULES, module) ?? (manual.has(`docs/${ofBackend}`) ? ofBackend : undefined)
    const text = page
      .replaceAll(CITED_PAGE, (_, cited: string) => linkTo(cited))
      .replace(/^# .*/m, (title) => title + pointer(module, guide))
      .replaceAll(THROWS, (paragraph) =>
        withLinkedErrors(paragraph, manual.get(ERRORS) ?? '', hrefOf(ERRORS)),
      )
      .replaceAll(DERIVED_TYPE, (code, whole: string) =>
        page.includes(`\n### ${whole} {`)
          ? `${code}\n\nIts members are described under [\`${whole}\`](#${whole.toLowerCase()}).`
          : code,
      )
      .replaceAll(TYPE, (heading, name: string) => {
        const ofType = guideIn(OF_TYPES, name)
        return ofType === undefined ? heading : heading + pointer(name, ofType)
      })
    if (path !== APPLICATION) return [path, text] as const
    const withPointer = (found: string, method?: string, property?: string): string => {
      const name = method ?? property ?? ''
      return found + pointer(name, guideIn(OF_MEMBERS, name))
    }
    return [path, text.replaceAll(MEMBER, withPointer)] as const
  })
  return new Map(linked)
}
