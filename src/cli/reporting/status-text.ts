/** What `mandate status` prints for people: the problems first, then a table for each kind of thing. */
import { printable } from '../../input/control-characters.ts'
import { roughDuration } from '../../input/duration.ts'
import { isOutage, type FailureKind } from '../../errors/kinds.ts'
import { formatName } from '../../input/election-name.ts'
import type { Palette } from '../terminal/colour.ts'
import { table } from '../terminal/table.ts'
import type { PeerReport } from '../../contract/cluster-report.ts'
import { noPeerAnswers } from '../../diagnosis/backend-problems.ts'
import { stopTimeOf, type JudgedElection } from '../../diagnosis/election-problems.ts'
import type { Findings } from '../../diagnosis/findings.ts'
import { problemsFirst, runningTimeOf, type JobReport } from '../../diagnosis/job-reports.ts'
import { describeWait } from '../../diagnosis/lost-data.ts'
import { counted, groupedProblems } from '../../diagnosis/problems.ts'
import type { Problem } from '../../diagnosis/problems.ts'
import { markOf } from '../../contract/leader-json.ts'
import { shareOf, whyUnled } from '../../diagnosis/spread-reports.ts'
import type { SpreadReport } from '../../diagnosis/spread-reports.ts'
import { PREFIX_HINT } from '../../diagnosis/reading.ts'
import { lockTexts } from './lock-texts.ts'
import { timeText } from '../terminal/time-text.ts'

/** The tables and `--json` show the rest. */
const PROBLEMS_MAX = 20
/** With more jobs than this, the table leaves out those that need no attention. */
const JOBS_MAX = 20
const NOTABLE_JOBS_MAX = 10
/** How many more jobs with the same problem are named. */
const ALIKE_MAX = 5
/** More unused elections than this are only counted, because every `tryLead()` leaves its name behind for a while. */
const UNUSED_MAX = 10

export interface BackendStatus {
  readonly type: string
  readonly guarantee: 'linearizable' | 'advisory'
  readonly tokenSource: string
  readonly reachable: boolean
  /** Why the backend is unreachable. In a cluster, each peer has its own `problem` instead. */
  readonly problem: string | null
  readonly problemKind?: FailureKind | undefined
}

export interface StatusFindings extends Findings {
  readonly backend: BackendStatus
}

export function statusText(findings: StatusFindings, palette: Palette): string {
  const { backend, cluster, spreads, elections, problems, shortWait, contents } = findings
  const tables = [
    ...jobTexts(findings),
    ...loopTexts(findings),
    ...(spreads.length > 0 ? [spreadTable(spreads)] : []),
    ...electionTexts(elections.filter(({ loop }) => loop === undefined)),
    ...lockTexts(findings.locks),
  ]
  // The first line has already said why the backend cannot be read.
  const isExplained = cluster === null && !backend.reachable
  const hasOtherContents = findings.failures.length > 0 || (contents.wait !== undefined && !findings.isEmpty)
  const isFine =
    problems.length === 0 && shortWait === undefined && tables.length + findings.emptyLists.length > 0
  return [
    headline(findings, palette) + (isFine ? `\n${palette.green('no problems')}` : ''),
    ...(isExplained
      ? [`To find out why, run \`${problems[0]?.command ?? 'mandate doctor'}\`.`]
      : problemTexts(problems, palette)),
    ...(shortWait === undefined ? [] : [`${describeWait(shortWait)}.`]),
    ...(cluster === null ? [] : [peerTable(cluster.peers, backend.type === 'raft')]),
    ...(tables.length > 0 || isExplained || hasOtherContents ? tables : [whyEmpty(findings)]),
  ].join('\n\n')
}

export function troubleOf({ problemKind = 'unavailable' }: BackendStatus): string {
  return isOutage(problemKind) ? 'does not answer' : 'cannot be used'
}

function headline({ backend, cluster }: StatusFindings, palette: Palette): string {
  if (cluster === null) {
    const state = backend.reachable ? 'answers' : `${troubleOf(backend)}: ${backend.problem}`
    return printable(`backend: ${backend.type}, ${state}`)
  }
  const { id, quorum, peers } = cluster
  const count = `${quorum.reachable} of ${peers.length} peers answer`
  if (noPeerAnswers(cluster)) return `cluster ${printable(id)}: ${palette.red('state unknown')}, ${count}`
  const enough = backend.guarantee === 'advisory' ? 'needs no quorum' : 'quorum'
  const state = quorum.ok ? palette.green(enough) : palette.red('no quorum')
  const term = backend.type === 'raft' ? `, term ${cluster.term}` : ''
  return `cluster ${printable(id)}: ${state}, ${count}${term}`
}

function problemTexts(problems: readonly Problem[], palette: Palette): string[] {
  const remedyLines = ({ advice, command }: Pick<Problem, 'advice' | 'command'>): string[] => [
    `  ${printable(advice)}`,
    ...(command === null ? [] : [`    ${palette.bold(command)}`]),
  ]
  const groups = groupedProblems(problems)
  const texts = groups.slice(0, PROBLEMS_MAX).map(([problem, ...others]) => {
    const remedies = [problem, problem.alternative ?? []].flat()
    const descriptions = [`! ${problem.description}`, ...(others.length > 0 ? [alikeLine(others)] : [])]
    return [
      ...descriptions.map((line) => palette.red(printable(line))),
      ...remedies.flatMap(remedyLines),
    ].join('\n')
  })
  const more = groups.slice(PROBLEMS_MAX).flat().length
  return more > 0 ? [...texts, palette.red(`! and ${counted(more, 'more problem')}`)] : texts
}

function alikeLine(others: readonly Problem[]): string {
  const names = others.slice(0, ALIKE_MAX).map(({ alike }) => `'${alike?.job}'`)
  const rest = others.length > ALIKE_MAX ? ', …' : ''
  return `  The same goes for ${counted(others.length, 'more job')}: ${names.join(', ')}${rest}`
}

function whyEmpty({ cluster, contents, emptyLists }: StatusFindings): string {
  if (emptyLists.length > 0)
    return 'no jobs, loops or spreads: all have been forgotten, or the application only takes locks'
  if (cluster !== null)
    return cluster.quorum.ok ? 'no elections' : 'elections cannot be listed until a quorum answers'
  return contents.canList
    ? `no elections, jobs or spreads: if you expect some, ${PREFIX_HINT}`
    : 'this backend cannot list its elections: pass a name, as in `mandate status billing`'
}

function jobTexts(findings: StatusFindings): string[] {
  const all = problemsFirst(findings.jobs)
  const isNotable = ({ health, outcome }: JobReport): boolean =>
    health.state !== 'fine' || outcome === 'running'
  const shown = all.length > JOBS_MAX ? all.filter(isNotable).slice(0, NOTABLE_JOBS_MAX) : all
  const states = all.filter((job) => !shown.includes(job)).map(({ health }) => health.state)
  const counts = [...new Set(states)].map(
    (state) => `${states.filter((each) => each === state).length.toLocaleString('en')} ${state}`,
  )
  const noun = shown.length > 0 ? 'more job' : 'job'
  return [
    ...(shown.length > 0 ? [jobTable(shown, findings)] : []),
    ...(states.length > 0
      ? [`${counted(states.length, noun)} (${counts.join(', ')}): --json lists them`]
      : []),
  ]
}

function jobTable(jobs: readonly JobReport[], { name: wanted, readAt }: StatusFindings): string {
  const unlessNamed = (cell: string): string[] => (wanted === undefined ? [cell] : [])
  const head = [
    'JOB',
    'TICK',
    'OUTCOME',
    'REPLICA',
    'DURATION',
    'LAST SUCCESS',
    'NEXT TICK',
    'HEALTH',
    'ERROR',
  ]
  const rows = jobs.map((report) => [
    ...unlessNamed(report.name),
    report.job,
    timeText(report.tick) || '-',
    report.attempt > 1 ? `${report.outcome} (attempt ${report.attempt})` : (report.outcome ?? '-'),
    report.replica ?? '-',
    span(runningTimeOf(report, readAt)),
    timeText(report.lastSuccessAt) || '-',
    timeText(report.pausedAt === null ? report.nextTick : null) || '-',
    report.health.state,
    report.error?.trimEnd() ?? '-',
  ])
  return table([...unlessNamed('NAME'), ...head], rows)
}

/** The last column has the name that `mandate resign` and `mandate leader` take. */
function loopTexts({ elections, name: wanted, readAt }: StatusFindings): string[] {
  const unlessNamed = (cell: string): string[] => (wanted === undefined ? [cell] : [])
  const rows = elections.flatMap((election) => {
    const { name, loop, leader, heldMs, waiting, health } = election
    if (loop === undefined) return []
    const stoppedAt = stopTimeOf(election)
    const shownState =
      stoppedAt === undefined ? stateOf(election) : `stopped ${span(Math.max(0, readAt - stoppedAt))} ago`
    const standbys = waiting.map(({ id }) => id).join(', ') || '-'
    return [
      [
        ...unlessNamed(loop.application),
        loop.name,
        shownState,
        leader?.id ?? '-',
        span(heldMs),
        standbys,
        health.state,
        formatName(name),
      ],
    ]
  })
  const head = [
    ...unlessNamed('NAME'),
    'LOOP',
    'STATE',
    'LEADER',
    'HELD FOR',
    'WAITING',
    'HEALTH',
    'ELECTION',
  ]
  return rows.length === 0 ? [] : [table(head, rows)]
}

/** A row for each replica, and one for the keys that nobody leads. */
function spreadTable(spreads: readonly SpreadReport[]): string {
  const rows = spreads.flatMap((spread) => {
    const { name, planner, unledKeys } = spread
    const count = (keys: number | null): string[] => {
      const share = shareOf(keys, spread)
      return [String(keys ?? '-'), share === null ? '-' : `${share}%`]
    }
    const ofReplicas = spread.replicas.map(({ id, keys, slots, failingKeys, examples, steppedAside }) => {
      const notes = [
        ...(id === planner ? ['planner'] : []),
        ...(steppedAside ? ['stepped aside'] : []),
        ...(failingKeys > 0 ? [`${failingKeys} failing`] : []),
        ...examples.map(({ key, error }) => `${key}: ${error}`),
      ]
      return [name, id, ...count(keys), String(slots), notes.join('; ')]
    })
    const unled = [name, '-', ...count(unledKeys), '-', whyUnled(spread)]
    return unledKeys === 0 ? ofReplicas : [...ofReplicas, unled]
  })
  return table(['SPREAD', 'REPLICA', 'KEYS', 'SHARE', 'SLOTS', 'NOTE'], rows)
}

/** Only peers of Raft have a role and an index. */
function peerTable(peers: readonly PeerReport[], isRaft: boolean): string {
  const ofRaft = (...cells: string[]) => (isRaft ? cells : [])
  return table(
    ['PEER', 'ADDRESS', ...ofRaft('ROLE'), 'HEARD', ...ofRaft('APPLIED'), 'LOG', 'PROBLEM'],
    peers.map((peer) => [
      // At an address where no replica answers nobody knows its id.
      peer.id === peer.address ? '-' : peer.id,
      peer.address,
      ...ofRaft(peer.role),
      ago(peer.lastHeardMs),
      ...ofRaft(peer.appliedIndex ?? '-'),
      size(peer.logBytes),
      peer.problem ?? '',
    ]),
  )
}

function electionTexts(all: readonly JudgedElection[]): string[] {
  const used = all.filter(({ state, waiting }) => state !== 'vacant' || waiting.length > 0)
  const unused = all.length - used.length
  const shown = unused > UNUSED_MAX ? used : all
  return [
    ...(shown.length > 0 ? [electionTable(shown)] : []),
    ...(unused > UNUSED_MAX
      ? [`${unused} vacant elections without candidates are not shown: --json lists them`]
      : []),
  ]
}

function electionTable(elections: readonly JudgedElection[]): string {
  return table(
    ['ELECTION', 'LEADER', 'TOKEN', 'STATE', 'MODE', 'HELD FOR', 'EXPIRES IN', 'WAITING', 'LAST REASON'],
    elections.map((election) => [
      formatName(election.name),
      election.leader?.id ?? '-',
      election.leader === null ? '-' : markOf(election.leader),
      stateOf(election),
      election.exclusivity,
      span(election.heldMs),
      span(election.expiresInMs),
      election.waiting.map(({ id }) => id).join(', ') || '-',
      election.lastReason ?? '-',
    ]),
  )
}

function stateOf({ state, isHeldBack }: JudgedElection): string {
  return isHeldBack === true ? 'held back' : state
}

function span(ms: number | null): string {
  return ms === null ? '-' : roughDuration(ms)
}

function ago(ms: number | null): string {
  return ms === null ? '-' : `${Math.round(ms)} ms ago`
}

function size(bytes: number | null): string {
  if (bytes === null) return '-'
  return bytes < 1024 * 1024 ? `${Math.ceil(bytes / 1024)} KiB` : `${(bytes / 1024 / 1024).toFixed(1)} MiB`
}
