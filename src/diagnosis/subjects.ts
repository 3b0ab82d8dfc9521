/** Operators know their work by the names in their program, so texts use these instead of the names of elections. */
import { applicationOfLock } from '../lock-contract/stored-names.ts'
import { spreadOfElection } from '../contract/spread-names.ts'
import { formatName } from '../input/election-name.ts'
import { jobElection } from '../jobs/format/names.ts'
import type { StatusLock } from './held-locks.ts'
import type { StoredJobs } from './job-reports.ts'
import { memberStoredAs } from './members.ts'

/** What an election stands for. */
export interface Subject {
  readonly kind: 'election' | 'job' | 'lock' | 'loop' | 'spread'
  readonly name: string
  readonly application?: string | undefined
}

export interface KnownWork extends Pick<StoredJobs, 'jobs' | 'members'> {
  readonly locks: readonly StatusLock[]
}

export function subjectBehind(election: string, { jobs, members, locks }: KnownWork): Subject {
  const held = locks.find((lock) => lock.election === election)
  if (held !== undefined) return { kind: 'lock', name: held.lock, application: held.name }
  // Only a holder stores the name of its lock.
  const ofLock = applicationOfLock(election)
  if (ofLock !== undefined) return { kind: 'lock', name: election, application: ofLock }
  const run = jobs.find(({ name, job }) => jobElection(name, job) === election)
  if (run !== undefined) return { kind: 'job', name: run.job, application: run.name }
  const spread = spreadOfElection(election)
  const member = memberStoredAs(members, spread === undefined ? 'loop' : 'spread', spread ?? election)
  if (member !== undefined) return member
  return spread === undefined
    ? { kind: 'election', name: formatName(election) }
    : { kind: 'spread', name: spread }
}

/** As in `lock 'refresh:acme' of 'shop'`. */
export function describeSubject({ kind, name, application }: Subject): string {
  return `${kind} '${name}'${application === undefined ? '' : ` of '${application}'`}`
}

/** Begins a sentence, as in `Loop 'relay' of 'shop'`. */
export function titleOf(subject: Subject): string {
  return describeSubject(subject).replace(/^./, (first) => first.toUpperCase())
}
