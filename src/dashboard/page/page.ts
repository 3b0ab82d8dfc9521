/** The page is written on the server, and can be read without JavaScript. The script in browser/ keeps it up to date. */
import { electionOfRuns } from '../../diagnosis/job-problems.ts'
import type { JobReport } from '../../diagnosis/job-reports.ts'
import { describeWait } from '../../diagnosis/lost-data.ts'
import type { Problem } from '../../diagnosis/problems.ts'
import { printable } from '../../input/control-characters.ts'
import type { Answer } from '../answer.ts'
import { assetUrl } from '../assets.ts'
import { withLastKnown } from '../last-known.ts'
import type { Overview, Probes } from '../overview.ts'
import { pageUrl } from '../page-url.ts'
import { exactTime, user, wholeDuration } from './cells.ts'
import { electionTables, leadershipTable } from './elections.ts'
import { jobPage, jobTable } from './jobs.ts'
import { lockTable } from './locks.ts'
import { Markup, markup } from './markup.ts'
import { peerTable } from './peers.ts'
import { problemList } from './problem-list.ts'
import { spreadTable } from './spreads.ts'
import { FILTER_LENGTH_MAX, filterIn } from './table.ts'
import { verdictOn } from './verdict.ts'
import type { View } from './view.ts'

const RELOAD_S = 5

/** The page may not contact other hosts, or be embedded in a page that could trick an operator into a click. */
const headers = {
  'content-security-policy': `default-src 'none'; script-src 'self'; connect-src 'self'; img-src 'self'; style-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'`,
  'referrer-policy': 'same-origin',
}

const DIALOG = markup`<dialog aria-labelledby="asked" aria-describedby="question"><form method="dialog">
<h2 id="asked"></h2><p id="question"></p>
<label id="successor">Next leader <input list="standbys" placeholder="any standby" autocomplete="off"></label><datalist id="standbys"></datalist>
<div class="buttons"><button id="back" type="button" autofocus>Back</button><button id="confirm"></button></div>
</form></dialog>`

const NO_MATCH = markup`<section data-key="no-match"><p class="hint">Nothing matches the filter.</p></section>`

export function dashboardPage(overview: Overview, view: View): Answer {
  const { query, heading, store, probes } = view
  const { name, at, problems } = overview
  // The verdict is always that of the whole store, so that no filter or link turns the page green.
  const { tone, judgement, detail } = verdictOn(overview)
  const ageMs = overview.ageMs === Infinity ? 0 : Math.ceil(overview.ageMs ?? 0)
  const isChosen = (each?: JobReport | Problem['alike']): boolean =>
    each?.job === query.get('job') && each.name === query.get('name')
  const shown = withLastKnown(overview)
  const chosen = shown.jobs.find(isChosen)
  const concernsChosen = ({ kind, alike, election }: Problem): boolean =>
    kind === 'backend' || isChosen(alike) || (chosen !== undefined && election === electionOfRuns(chosen))
  const [listed, content] = query.has('job')
    ? [problems.filter(concernsChosen), oneJob(chosen, shown, view)]
    : [problems, everything(shown, view)]
  const { text: body } = frame(
    printable(`${judgement}: ${detail}`),
    view,
    markup`<link id="icon" rel="icon" href="${assetUrl(tone, query)}" data-stale="${assetUrl('quiet', query)}">
<noscript><meta http-equiv="refresh" content="${RELOAD_S}"></noscript>`,
    markup`<header><b>Mandate</b><div id="about"><p>${user(heading)} <span class="store">${user(store?.name ?? name ?? '')}</span></p>${probes === undefined ? '' : probesOf(probes)}</div>
<button id="sign-out" hidden>Sign out</button></header>
<p id="not-live">This page is from ${exactTime(at)}. Its script has not loaded, so it may be out of date.</p>
<main id="dashboard" data-at="${at}" class="${ageClassOf(overview)}" data-age="${ageMs}" data-waited="${overview.waitedMs ?? 0}"><section data-key="verdict" class="verdict ${tone}"><h1><strong>${judgement}</strong> <span>${user(detail)}</span></h1>${problemList(listed, overview, view)}${waitHint(overview)}${lastKnownHint(overview)}</section>${content}</main>
<p id="notice" role="status"></p>${DIALOG}`,
  )
  return { status: 200, headers, contentType: HTML, body, mayCompress: true }
}

function ageClassOf({ staleMs, lastKnown }: Overview): string {
  if (staleMs !== undefined) return 'stale'
  return lastKnown === undefined ? '' : 'last-known'
}

function waitHint({ shortWait }: Overview): Markup {
  if (shortWait === undefined) return markup``
  return markup`<p class="hint" data-key="wait">${describeWait(shortWait)}.</p>`
}

function lastKnownHint({ lastKnown }: Overview): Markup {
  if (lastKnown === undefined) return markup``
  return markup`<p class="hint" data-key="last-known">What cannot be read is shown as it was ${wholeDuration(lastKnown.ageMs)} ago.</p>`
}

function everything(overview: Overview, view: View): Markup {
  const { jobs, spreads, elections, locks, cluster } = overview
  const { query } = view
  const filter =
    jobs.length + spreads.length + elections.length + locks.length === 0 && !query.has('q')
      ? ''
      : markup`<form id="filter" data-key="filter" role="search"><input name="q" type="search" value="${printable(filterIn(query))}" maxlength="${FILTER_LENGTH_MAX}" autocomplete="off" placeholder="Filter by name, status, replica or error" aria-label="Filter">${otherParameters(query)}</form>`
  const searched = [
    jobTable(overview, view),
    spreadTable(spreads, query),
    electionTables(overview, view),
    lockTable(overview, view),
  ]
  const history = leadershipTable(overview, query)
  const isMiss = filterIn(query) !== '' && [...searched, history].every(({ text }) => text === '')
  return markup`${filter}${isMiss ? NO_MATCH : searched}${peerTable(cluster?.peers ?? [], query)}${history}`
}

/** Without the script, a form replaces the whole query. */
function otherParameters(query: URLSearchParams): readonly Markup[] {
  return [...query].flatMap(([name, value]) =>
    name === 'q' ? [] : markup`<input type="hidden" name="${printable(name)}" value="${printable(value)}">`,
  )
}

function oneJob(report: JobReport | undefined, overview: Overview, view: View): Markup {
  return markup`<p class="back" data-key="back"><a href="${pageUrl(view.query, { name: null, job: null })}">All jobs</a></p>${jobPage(report, overview, view)}`
}

/** Asks for the token of a command. The script sends it, and then shows the dashboard. */
export function signInPage(query: URLSearchParams): Answer {
  const { text: body } = frame(
    'Mandate',
    { query },
    markup`<link id="icon" rel="icon" href="${assetUrl('quiet', query)}">`,
    markup`<header><b>Mandate</b></header>
<main><section><h1>Sign in</h1><form id="sign-in">
<label for="token">The token of this process, from its <code>--http-token-file</code> or <code>--http-operator-token-file</code></label>
<input id="token" type="password" autocomplete="off" required autofocus>
<button>Show the dashboard</button>
<p id="refusal" role="alert"></p>
</form>
<noscript><p>Without JavaScript, send the token as a header: <code>Authorization: Bearer …</code></p></noscript>
</section></main>`,
  )
  return {
    status: 401,
    headers: { ...headers, 'www-authenticate': 'Bearer realm="mandate"' },
    contentType: HTML,
    body,
  }
}

const HTML = 'text/html; charset=utf-8'

function frame(
  title: string,
  { query, nonce }: Pick<View, 'query' | 'nonce'>,
  head: Markup,
  content: Markup,
): Markup {
  const allowed = nonce ? markup` nonce="${nonce}"` : markup``
  // This is a plain string, because the bundler would need a helper package for a tagged template with this end tag.
  const source = markup`src="${assetUrl('script', query)}"${allowed}`
  const script = new Markup(`<script type="module" ${source.text}></script>`)
  return markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
${head}
<title>${title}</title>
<link rel="stylesheet" href="${assetUrl('style', query)}"${allowed}>
${script}
</head>
<body>
${content}
</body>
</html>
`
}

function probesOf({ live, ready }: Probes): Markup {
  const row = (path: string, problem: string | undefined): Markup =>
    problem === undefined
      ? markup`<li>${path}: ok</li>`
      : markup`<li class="bad">${path}: ${user(problem)}</li>`
  return markup`<ul class="probes" aria-label="Probes">${row('livez', live)}${row('readyz', ready)}</ul>`
}
