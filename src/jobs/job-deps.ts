import type { Election } from '../election/election.ts'
import type { RetryRule } from '../election/retry-rule.ts'
import type { Drain } from '../seams/drain.ts'
import type { JobList } from './job-list.ts'
import type { MemoBackend } from './memos.ts'
import type { OldSchedule } from './old-schedule.ts'
import type { JobSettings } from './options.ts'
import type { JobReports } from './reports.ts'
import type { StoredControls } from './stored-controls.ts'
import type { StoredRecord } from './stored-record.ts'
import type { Waves } from './waves.ts'

/** What all jobs of one `createJobs()` share. */
export interface SharedDeps {
  readonly backend: MemoBackend
  readonly drain: Drain
  readonly list: JobList
  readonly controls: StoredControls
  readonly oldSchedule: OldSchedule
  readonly waves: Waves
}

export interface JobDeps extends SharedDeps {
  readonly job: string
  readonly settings: JobSettings
  readonly election: Election
  readonly retryRule: RetryRule
  readonly record: StoredRecord
  readonly reports: JobReports
}
