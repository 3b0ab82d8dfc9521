/** The result of `mandate status --json`. */
import { isUnlisted } from '../../contract/failure-names.ts'
import { isStoredAsLock } from '../../lock-contract/recognition.ts'
import { stopTimeOf, type JudgedElection } from '../../diagnosis/election-problems.ts'
import { foldSpreads, type SpreadReport } from '../../diagnosis/spread-reports.ts'
import type { StatusFindings } from '../reporting/status-text.ts'

/** Unlike the tables, this lists the elections that jobs use. Most lists are present only if they have entries. */
export function statusJson(findings: StatusFindings) {
  const { readAt: at, name, backend, cluster, spreads, jobs, locks, failures, problems, contents } = findings
  const elections =
    name === undefined
      ? foldSpreads(contents.elections).elections.filter((each) => !isUnlisted(each.name))
      : contents.elections.filter((each) =>
          each.name === name ? each.state !== 'vacant' || spreads.length === 0 : !isStoredAsLock(each.name),
        )
  return {
    at,
    backend,
    cluster,
    elections,
    loops: unlessEmpty(findings.elections.flatMap(loopJson)),
    spreads: unlessEmpty(spreads.map(spreadJson)),
    jobs: unlessEmpty(jobs),
    locks: unlessEmpty(locks),
    failures: unlessEmpty(failures),
    problems,
    heldBackUntil: contents.wait?.endsAt,
  }
}

const unlessEmpty = <Entry>(list: readonly Entry[]) => (list.length > 0 ? list : undefined)

function loopJson(election: JudgedElection) {
  const { name, loop, leader, health } = election
  if (loop === undefined) return []
  const replica = election.state === 'led' && election.isHeldBack !== true ? leader?.id : undefined
  const stoppedAt = stopTimeOf(election) ?? null
  return [
    { name: loop.application, loop: loop.name, election: name, replica: replica ?? null, stoppedAt, health },
  ]
}

function spreadJson({ member, ...report }: SpreadReport) {
  return { ...report, application: member?.application, spread: member?.name }
}
