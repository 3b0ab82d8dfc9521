/** `/ui`: who leads, as tables that need no JavaScript. The script of playground/dashboard.tsx updates them and adds pictures. */
import { createHash } from 'node:crypto'
import { printable } from '../../../input/control-characters.ts'
import type { PeerReport } from '../../diagnosis/cluster-report.ts'
import { JOB_COLUMNS, jobCells } from '../../diagnosis/job-reports.ts'
import type { Answer } from '../http-server.ts'
import { markOf } from '../../diagnosis/read-only-backend.ts'
import { foldSpreads, SPREAD_COLUMNS, spreadRows } from '../../diagnosis/spread-reports.ts'
import type { SpreadReport } from '../../diagnosis/spread-reports.ts'
import type { ObservedLeadership } from './leader-history.ts'
import { Markup, markup } from './markup.ts'
import type { Health, Overview } from './overview.ts'
import type { Operations, Picture } from './picture.ts'
import { style } from './style.ts'

const RELOAD_S = 5
/** A cluster may have thousands of elections. */
const ROWS_MAX = 500
const PICTURED_MAX = 200

const styleHash = createHash('sha256').update(style).digest('base64')
/** The page asks no other host, and no other page can show it in a frame. */
const headers = {
  'content-security-policy': `default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self' 'sha256-${styleHash}'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`,
  'referrer-policy': 'no-referrer',
}

// A plain string, because the bundler needs a package for a tagged template with this end tag.
const script = new Markup('<script type="module" src="ui/live.js"></script>')

/** `operations`: what an operator can do here; null: nothing. */
export function dashboardPage(
  command: string,
  observed: Overview,
  health: Health,
  operations: Operations | null,
): Answer {
  const { elections, spreads } = foldSpreads(observed.elections)
  const overview = { ...observed, elections }
  const { cluster, leaderships, at } = overview
  return page(
    200,
    titleOf(overview),
    markup`<noscript><meta http-equiv="refresh" content="${RELOAD_S}"></noscript>`,
    markup`<header data-live><h1>Mandate</h1><p>mandate ${command}, ${time(at)}</p>${healthOf(health)}</header>
<p id="problem" class="bad" role="alert"></p>
<div id="picture" data-facts="${JSON.stringify(pictureOf(overview, operations))}"></div>
<main data-live>
${jobTable(overview)}
${electionTable(overview)}
${spreadTable(spreads.length > 0 ? spreads : observed.spreads)}
${cluster === null ? '' : peerTable(cluster.peers)}
${leadershipTable(leaderships, at)}
</main>`,
  )
}

/** Asks for the token. The script of the page sends it, and then shows the dashboard. */
export function signInPage(): Answer {
  const answer = page(
    401,
    'Mandate',
    markup``,
    markup`<header><h1>Mandate</h1></header>
<main><section><form id="sign-in">
<label for="token">The token of this process, as its --http-token-file or --http-operator-token-file has it</label>
<input id="token" type="password" autocomplete="off" required autofocus>
<button>Show the dashboard</button>
</form>
<p id="problem" class="bad" role="alert"></p>
<noscript><p>Without JavaScript, send the token as a header: <code>Authorization: Bearer …</code></p></noscript>
</section></main>`,
  )
  return { ...answer, headers: { ...headers, 'www-authenticate': 'Bearer realm="mandate"' } }
}

function page(status: number, title: string, head: Markup, content: Markup): Answer {
  const { text: body } = markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
${head}
<title>${title}</title>
<link rel="stylesheet" href="ui/style.css">
<style>${new Markup(style)}</style>
${script}
</head>
<body>
${content}
</body>
</html>
`
  return { status, headers, contentType: 'text/html; charset=utf-8', body }
}

function pictureOf(
  { at, cluster, elections, leaderships }: Overview,
  operations: Operations | null,
): Picture {
  const peers = (cluster?.peers ?? []).map(({ id, role, reachable, term, appliedIndex }) => ({
    id,
    role: roleText(role),
    reachable,
    term,
    appliedIndex,
  }))
  const leaders = elections.flatMap(({ name, leader, waiting, isForeign }) =>
    leader === null || isForeign === true
      ? []
      : [{ election: name, leader: leader.id, token: leader.token, waiting }],
  )
  return {
    at,
    peers,
    operations,
    leaderships: leaderships.slice(0, PICTURED_MAX),
    leaders: operations === null ? [] : leaders.slice(0, PICTURED_MAX),
  }
}

function titleOf({ elections }: Overview): string {
  const [first, ...others] = elections.filter(({ isForeign }) => isForeign !== true)
  if (first === undefined || others.length > 0) return `${elections.length} elections`
  return printable(`${first.name}: ${first.leader?.id ?? first.state}`)
}

function healthOf({ live, ready }: Health): Markup {
  const row = (path: string, problem: string | undefined): Markup =>
    problem === undefined
      ? markup`<li class="good">${path}: ok</li>`
      : markup`<li class="bad">${path}: ${printable(problem)}</li>`
  return markup`<ul class="health" aria-label="Health">${row('livez', live)}${row('readyz', ready)}</ul>`
}

function electionTable({ elections, leaderships, at }: Overview): Markup {
  const hasLeases = elections.some(({ lease }) => lease !== undefined)
  const span = (ms: number | null | undefined): string => (typeof ms === 'number' ? duration(ms) : '')
  const rows = elections.map(({ name, state, leader, reason, waiting, lease }) => {
    const more = hasLeases
      ? [lease?.exclusivity ?? '', span(lease?.expiresInMs), user(waiting.join(', '))]
      : []
    if (leader === null) return [user(name), badge(state), '', '', ...more, user(reason ?? '')]
    const current = leaderships.find(({ election, toMs }) => election === name && toMs === null)
    const held = current === undefined ? span(lease?.heldMs) : since(current, at)
    const metadata = Object.entries(leader.metadata).map(([key, value]) => `${key}: ${value}`)
    return [user(name), user(leader.id), markOf(leader), held, ...more, user(metadata.join(', '))]
  })
  const more = hasLeases ? ['Mode', 'Lease left', 'Standbys'] : []
  return table('Elections', ['Election', 'Leader', 'Token', 'Since', ...more, 'Details'], rows)
}

function jobTable({ jobs = [], at }: Overview): Markup {
  const rows = jobs.map((record) => jobCells(record, at).map(user))
  return rows.length === 0 ? markup`` : table('Jobs', JOB_COLUMNS, rows)
}

function spreadTable(spreads: readonly SpreadReport[] = []): Markup {
  const rows = spreads.flatMap(spreadRows).map((row) => row.map(user))
  return rows.length === 0 ? markup`` : table('Spreads', SPREAD_COLUMNS, rows)
}

function peerTable(peers: readonly PeerReport[]): Markup {
  const last = Math.max(...peers.map(({ appliedIndex }) => Number(appliedIndex ?? 0)))
  const rows = peers.map(({ id, address, role, reachable, term, appliedIndex, lastWriteMs, problem }) => [
    ...[user(id), user(address)],
    reachable ? roleText(role) : badge('silent'),
    ...[term ?? '', appliedIndex === null ? '' : `${last - Number(appliedIndex)} entries`],
    lastWriteMs === null ? '' : `${lastWriteMs.toFixed(lastWriteMs < 10 ? 1 : 0)} ms`,
    user(problem ?? ''),
  ])
  return table('Peers', ['Peer', 'Address', 'Role', 'Term', 'Lag', 'Disk', 'Problem'], rows)
}

function roleText(role: PeerReport['role']): string {
  // As in the playground. People take a leader of the log for the leader of the election.
  if (role === 'leader') return 'keeps the log'
  return role === 'unknown' ? 'voter' : role
}

function leadershipTable(leaderships: readonly ObservedLeadership[], at: number): Markup {
  const rows = leaderships.map((each) => [
    ...[user(each.election), user(each.leader), each.token],
    since(each, at),
    each.toMs === null ? 'leads' : time(each.toMs),
  ])
  return table('Leaders of the last hour', ['Election', 'Leader', 'Token', 'Since', 'Until'], rows)
}

type Cell = string | Markup

function table(title: string, head: readonly string[], rows: readonly (readonly Cell[])[]): Markup {
  // On a phone each row is a list, with the names of the columns before the cells.
  const cells = (row: readonly Cell[]): Markup[] =>
    row.map((cell, at) => markup`<td data-column="${head[at] ?? ''}">${cell}</td>`)
  const more = rows.length - ROWS_MAX
  return markup`<section><h2>${title}</h2>
<table><thead><tr>${head.map((name) => markup`<th scope="col">${name}</th>`)}</tr></thead>
<tbody>${rows.slice(0, ROWS_MAX).map((row) => markup`<tr>${cells(row)}</tr>\n`)}</tbody></table>
${rows.length === 0 ? markup`<p>none</p>` : more > 0 ? markup`<p>and ${more} more</p>` : ''}</section>`
}

/** Text of users. It cannot change the direction of the text around it. */
function user(text: string): Markup {
  return text === '' ? markup`` : markup`<bdi>${printable(text)}</bdi>`
}

function badge(state: string): Markup {
  return markup`<span class="bad">${state}</span>`
}

function since({ fromMs, toMs, isStartKnown }: ObservedLeadership, at: number): Markup {
  const before = isStartKnown ? '' : 'before '
  return markup`${before}${time(fromMs)} (${duration((toMs ?? at) - fromMs)})`
}

function duration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000))
  const [minutes, hours] = [Math.floor(seconds / 60), Math.floor(seconds / 3600)]
  if (minutes === 0) return `${seconds} s`
  return hours === 0 ? `${minutes} min ${seconds % 60} s` : `${hours} h ${minutes % 60} min`
}

function time(ms: number): Markup {
  const iso = new Date(ms).toISOString()
  return markup`<time datetime="${iso}">${iso.slice(11, 19)} UTC</time>`
}
