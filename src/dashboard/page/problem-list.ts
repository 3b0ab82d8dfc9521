/** The problems below the verdict, each with a button or a command that helps. */
import { counted, groupedProblems, withStoreFlags } from '../../diagnosis/problems.ts'
import type { JobRequest, Problem } from '../../diagnosis/problems.ts'
import { printable } from '../../input/control-characters.ts'
import { quoted } from '../../input/shell-command.ts'
import type { Overview } from '../overview.ts'
import { actionsFor, forceButton, jobButton } from './buttons.ts'
import { lines, user } from './cells.ts'
import { jobUrl, PENDING } from './jobs.ts'
import { markup, type Markup } from './markup.ts'
import type { View } from './view.ts'

/** Further problems are folded away. */
const OPEN_MAX = 6
/** The page is sent every two seconds, so the rest is left to the tables, where problems come first. */
const LISTED_MAX = 25
const ALIKE_MAX = 5
/** On a phone, this much of a description takes five lines. */
const UNFOLDED_LENGTH = 200

export function problemList(problems: readonly Problem[], overview: Overview, view: View): Markup {
  if (problems.length === 0) return markup``
  const groups = groupedProblems(problems)
  const items = groups
    .slice(0, LISTED_MAX)
    .map(([problem, ...others]) => problemItem(problem, others, overview, view))
  const [hidden, unlisted] = [OPEN_MAX, LISTED_MAX].map((from) => groups.slice(from).flat().length) as [
    number,
    number,
  ]
  const rest = unlisted === 0 ? '' : markup`<p class="hint">The tables show the other ${unlisted}.</p>`
  const more =
    hidden === 0
      ? ''
      : markup`<details><summary>and ${hidden} more</summary><ul>${items.slice(OPEN_MAX)}</ul>${rest}</details>`
  const hint = items.some(({ text }) => text.includes('<span class="command">')) ? storeHint(view) : ''
  return markup`<ul>${items.slice(0, OPEN_MAX)}</ul>${more}${hint}`
}

/** What a fresh shell needs besides the command, unless that has the flags of the store. */
function storeHint({ store, prefix }: View): Markup {
  if (store !== undefined && store.flags.length > 0) return markup``
  const withPrefix =
    prefix === undefined
      ? markup`, with its prefix if it has one`
      : markup`, with <code>prefix=${encodeURIComponent(prefix)}</code> in its query`
  return markup`<p class="hint">Commands need this store's URL in <code>MANDATE_BACKEND</code>${withPrefix}.</p>`
}

function problemItem(given: Problem, others: readonly Problem[], overview: Overview, view: View): Markup {
  const problem = withStoreFlags(given, view.store?.flags ?? [])
  const remedies = [problem, problem.alternative ?? []].flat().map(({ advice, command, request }) => {
    const button = problem.stuck
      ? forceButton(problem.stuck, overview, view)
      : request && controlFor(request, view)
    const control = button ?? (command === null ? '' : toCopy(command, view))
    return markup`<p class="advice">${adviceText(advice)} ${control}</p>`
  })
  const key = printable(problem.command ?? problem.headline)
  return markup`<li data-key="${key}">${folded(problem.description)}${remedies}${alikeLine(others, view)}</li>`
}

function folded(description: string): Markup {
  if (description.length <= UNFOLDED_LENGTH) return markup`<p>${sentence(description)}</p>`
  const beginning = description
    .slice(0, UNFOLDED_LENGTH)
    .replace(/(?<=.{100}) \S*$/s, '')
    .toWellFormed()
  return markup`<details class="long"><summary>${sentence(beginning)}</summary>${sentence(description.slice(beginning.length))}</details>`
}

/** Undefined if only the command helps. */
function controlFor({ verb, report }: JobRequest, view: View): Markup | undefined {
  if (verb === 'show') return markup`<a href="${jobUrl(report, view)}">Recent runs</a>`
  if (verb === report.pending) return markup`<b>${PENDING[report.pending]}</b>`
  const action = actionsFor(report, view).find(({ type }) => type === verb)
  return action && jobButton(action, report)
}

function toCopy(command: string, { store }: View): Markup {
  const line = store?.folder === undefined ? command : `cd ${quoted(store.folder)} && ${command}`
  return markup`<span class="command"><code>${line}</code><button aria-label="Copy ${line}">Copy</button></span>`
}

function alikeLine(others: readonly Problem[], view: View): Markup {
  if (others.length === 0) return markup``
  const links = others
    .slice(0, ALIKE_MAX)
    .flatMap(({ alike }) => alike ?? [])
    .map((each, at) => markup`${at > 0 ? ', ' : ''}<a href="${jobUrl(each, view)}">${user(each.job)}</a>`)
  const rest = others.length > ALIKE_MAX ? ', …' : ''
  return markup`<p class="alike">The same goes for ${counted(others.length, 'more job')}: ${links}${rest}</p>`
}

/** Advice is written for a terminal, with backticks around code. */
function adviceText(advice: string): Markup {
  const parts = advice.split(/`([^`]+)`/)
  return markup`${parts.map((part, at) => (at % 2 === 0 ? sentence(part) : markup`<code>${user(part)}</code>`))}`
}

/** Keeps a number on one line with its unit. */
function sentence(text: string): Markup {
  return lines(text.replaceAll(/(?<=\d) (?=(?:s|min|h|days)\b)/g, '\u00A0'))
}
