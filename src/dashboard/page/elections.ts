/** The tables of loops, of other elections and of past leaders. */
import { markOf } from '../../contract/leader-json.ts'
import { stopTimeOf, type JudgedElection } from '../../diagnosis/election-problems.ts'
import { formatName } from '../../input/election-name.ts'
import { isWrong } from '../../observability/health-state.ts'
import type { ObservedLeadership } from '../leader-history.ts'
import type { Overview } from '../overview.ts'
import { abandonedIn, electionButton } from './buttons.ts'
import { badge, label, relative, someOf, user, wholeDuration, type State } from './cells.ts'
import { markup, type Markup } from './markup.ts'
import { table, type Cell } from './table.ts'
import type { View } from './view.ts'

const ORDER: readonly State['tone'][] = ['bad', 'good', 'quiet']
const HOUR_MS = 3_600_000
const UNCONFIRMED = { leader: null, lastReason: 'no quorum confirms a leader' }

export function electionTables(overview: Overview, view: View): Markup {
  const { loops = [], elections = [] } = loopsAndElections(overview)
  return markup`${electionTable('Loop', loops, overview, view)}${electionTable('Election', elections, overview, view)}`
}

/** While a crontab's command runs, it leads an election, but counts as a job. */
export function loopsAndElections({ jobs, elections }: Overview) {
  const commands = jobs.filter(({ isCommand, outcome }) => isCommand && outcome === 'running')
  const others = elections.filter(
    ({ name, leader }) => !commands.some((each) => each.name === name && each.token === leader?.token),
  )
  return Object.groupBy(others, ({ loop }) => (loop ? 'loops' : 'elections'))
}

function electionTable(
  noun: string,
  elections: readonly JudgedElection[],
  overview: Overview,
  view: View,
): Markup {
  const hasSeveralApplications = elections.some(
    ({ loop }) => loop?.application !== elections[0]?.loop?.application,
  )
  const titleOf = ({ name, loop }: JudgedElection): string =>
    loop === undefined
      ? formatName(name)
      : loop.name + (hasSeveralApplications ? ` of ${loop.application}` : '')
  const { leaderships, cluster, readAt, at } = overview
  const sinceOf = ({ name, heldMs }: JudgedElection): Cell => {
    const current = leaderships.find(({ election, toMs }) => election === name && toMs === null)
    if (heldMs !== null && current?.isStartKnown !== true) return relative(readAt - heldMs, at)
    return current === undefined ? '' : since(current, at)
  }
  const rows = elections
    // Without a quorum the peers name the last leader that they know.
    .map((each) => (each.state === 'unknown' && cluster !== null ? { ...each, ...UNCONFIRMED } : each))
    .map((election) => ({ ...election, shown: stateOf(election) }))
    .toSorted((a, b) => ORDER.indexOf(a.shown.tone) - ORDER.indexOf(b.shown.tone))
  return table(rows, view.query, {
    title: `${noun}s`,
    keyOf: ({ name, leader }) => `${formatName(name)} ${leader?.rank?.slot ?? ''}`,
    wordsOf: (row) => [
      formatName(row.name),
      row.loop?.name,
      row.shown.text,
      row.leader?.id,
      ...row.waiting.map(({ id }) => id),
      detailsOf(row),
    ],
    columns: {
      [noun]: (election) => label(titleOf(election)),
      Status: ({ shown }) => badge(shown),
      Leader: ({ leader }) => label(leader?.id ?? ''),
      Token: ({ leader }) => (leader === null ? '' : markOf(leader)),
      Elected: (election) => (election.leader === null ? '' : sinceOf(election)),
      Mode: ({ exclusivity }) => exclusivity,
      Standbys: ({ waiting }) => someOf(waiting.map(({ id }) => id)),
      Details: (election) => {
        const [stoppedAt, old] = [stopTimeOf(election), abandonedIn(election.name, overview)]
        if (old !== undefined) return user(`earlier work still runs on ${old}`)
        return stoppedAt === undefined
          ? user(detailsOf(election))
          : markup`stopped ${relative(stoppedAt, at)}`
      },
      Actions: (election) => electionButton(election, overview, view),
    },
  })
}

function stateOf({ state, loop, health, isHeldBack }: JudgedElection): State {
  if (isWrong(health)) return { tone: 'bad', text: health.cause === 'work' ? 'failing' : state }
  if (isHeldBack === true) return { tone: 'quiet', text: 'held back' }
  return state === 'led'
    ? { tone: 'good', text: 'led' }
    : { tone: 'quiet', text: loop === undefined ? 'idle' : 'stopped' }
}

function detailsOf({ leader, lastReason }: JudgedElection): string {
  if (leader === null) return lastReason ?? ''
  // The verdict already explains Mandate's report of stuck work.
  const metadata = Object.entries(leader.metadata).filter(([key]) => !key.startsWith('mandate.stuck'))
  return metadata.map(([key, value]) => `${key}: ${value}`).join(', ')
}

export function leadershipTable({ leaderships, at }: Overview, query: URLSearchParams): Markup {
  const startMs = leaderships.reduce((first, { fromMs }) => Math.min(first, fromMs), at - 1)
  const spanMs = Math.min(HOUR_MS, at - startMs)
  const percent = (ms: number): number => Math.round(1000 * Math.max(0, 1 - (at - ms) / spanMs)) / 10
  const bar = ({ fromMs, toMs }: ObservedLeadership): Markup => {
    const [from, to] = [Math.min(99, percent(fromMs)), percent(toMs ?? at)]
    const width = Math.max(1, to - from).toFixed(1)
    return markup`<svg class="span" aria-hidden="true"><rect x="${from}%" width="${width}%" height="100%" rx="2"/></svg>`
  }
  return table(leaderships, query, {
    title: 'Leaders of the last hour',
    keyOf: ({ election, token }) => `${formatName(election)} ${token}`,
    wordsOf: ({ election, leader }) => [formatName(election), leader],
    columns: {
      Election: ({ election }) => label(formatName(election)),
      Leader: ({ leader }) => label(leader),
      Token: ({ token }) => token,
      Elected: (leadership) => since(leadership, at),
      Duration: ({ fromMs, toMs }) => wholeDuration((toMs ?? at) - fromMs),
      Ended: ({ toMs }) => (toMs === null ? 'still leads' : relative(toMs, at)),
      Timeline: bar,
    },
  })
}

function since({ fromMs, isStartKnown }: ObservedLeadership, at: number): Markup {
  return markup`${relative(fromMs, at)}${isStartKnown ? '' : ' or earlier'}`
}
