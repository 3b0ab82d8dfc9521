/** One line that says whether anything is wrong. It is also the title of the page. */
import { endOfWait, HELD_BACK } from '../../diagnosis/lost-data.ts'
import { counted, type Problem } from '../../diagnosis/problems.ts'
import { PREFIX_HINT } from '../../diagnosis/reading.ts'
import { formatName } from '../../input/election-name.ts'
import type { Overview } from '../overview.ts'
import { wholeDuration } from './cells.ts'
import { loopsAndElections } from './elections.ts'

const HEADLINES_MAX = 3

export interface Verdict {
  readonly tone: 'good' | 'bad' | 'quiet'
  readonly judgement: string
  readonly detail: string
}

export function verdictOn(overview: Overview): Verdict {
  const { staleMs, problems } = overview
  // An old reading proves nothing, but its problems stay until a newer one clears them.
  if (staleMs === Infinity || (staleMs !== undefined && problems.length === 0)) {
    const detail = `reading the store${staleMs === Infinity ? '' : `, which was last read ${wholeDuration(staleMs)} ago`}`
    return { tone: 'quiet', judgement: 'One moment', detail }
  }
  const { detail, ...verdict } = problems.length === 0 ? withoutProblems(overview) : withProblems(problems)
  return {
    ...verdict,
    detail: staleMs === undefined ? detail : `${detail} (as of ${wholeDuration(staleMs)} ago)`,
  }
}

function withProblems(problems: readonly Problem[]): Verdict {
  const headlines = problems.slice(0, HEADLINES_MAX).map(({ headline }) => headline)
  const detail = [...headlines, ...(problems.length > HEADLINES_MAX ? ['…'] : [])].join(', ')
  return { tone: 'bad', judgement: counted(problems.length, 'problem'), detail }
}

/** The application may be about to start, or may use its elections only as locks, so none of these is red. */
function withoutProblems(overview: Overview): Verdict {
  const { elections, jobs, spreads, emptyLists, shortWait, isEmpty, hasMore } = overview
  if (shortWait !== undefined)
    return { tone: 'quiet', judgement: 'Waiting', detail: `${HELD_BACK} until ${endOfWait(shortWait)}` }
  if (isEmpty) return { tone: 'quiet', judgement: 'Nothing is stored', detail: PREFIX_HINT }
  if (hasMore)
    return {
      tone: 'quiet',
      judgement: 'Partly read',
      detail: 'the store has too many elections to list them all',
    }
  // An application that only takes locks has an empty list, and is just as fine between two locks.
  const contents = contentsOf(overview) || 'no lock is held, and there are no jobs, loops or spreads'
  const isIdle = elections.length > 0 && elections.every(({ leader, loop }) => leader === null && !loop)
  return isIdle && jobs.length + spreads.length + emptyLists.length === 0
    ? {
        tone: 'quiet',
        judgement: 'Nobody leads',
        detail: `${counted(elections.length, 'election')} without candidates`,
      }
    : { tone: 'good', judgement: 'All fine', detail: contents }
}

function contentsOf(overview: Overview): string {
  const { jobs, spreads, locks, cluster } = overview
  const { loops = [], elections = [] } = loopsAndElections(overview)
  const leader = elections.length === 1 ? elections[0]?.leader?.id : undefined
  const paused = jobs.filter(({ health }) => health.state === 'paused').length
  const idle = elections.filter((election) => election.leader === null).length
  const some = (count: number, noun: string): string => (count === 0 ? '' : counted(count, noun))
  const ofWhich = (count: number, state: string): string => (count === 0 ? '' : ` (${count} ${state})`)
  const parts = [
    some(jobs.length, 'job') + ofWhich(paused, 'paused'),
    some(loops.length, 'loop') + ofWhich(loops.filter(({ state }) => state === 'vacant').length, 'stopped'),
    some(spreads.length, 'spread') +
      ofWhich(spreads.filter(({ planner }) => planner === null).length, 'stopped'),
    leader === undefined
      ? some(elections.length, 'election') + ofWhich(idle, 'idle')
      : `${leader} leads ${formatName(elections[0]?.name ?? '')}`,
    some(locks.length, 'held lock'),
    some(cluster?.peers.length ?? 0, 'peer'),
  ]
  return parts.filter((part) => part !== '').join(', ')
}
