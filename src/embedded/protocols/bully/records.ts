/** Chooses the records that a restart needs. */
import type { ClassicRecord } from './classic/types.ts'
import type { BullyRecord } from './types.ts'

/**
 * Keeps the last vote in each election, and each session's highest reopened and withdrawn epochs. The latter two are
 * kept forever, because no record says that a session has ended. `records` must be oldest first.
 */
export function neededRecords(records: readonly BullyRecord[]): BullyRecord[] {
  const ofSessions = records.filter((record) => record.type !== 'vote')
  const votes = records.filter((record) => record.type === 'vote')
  return [
    ...highestOfEach(ofSessions, ({ type, withdrawal }) => [
      `${type} ${withdrawal.session}`,
      withdrawal.epoch,
    ]),
    ...highestOfEach(votes, ({ election, ballot }) => [election, ballot.epoch]),
  ]
}

/** The highest epoch that a peer of the classic bully took in each election. */
export function neededClassicRecords(records: readonly ClassicRecord[]): ClassicRecord[] {
  return highestOfEach(records, ({ election, epoch }) => [election, epoch])
}

function highestOfEach<Record>(
  records: readonly Record[],
  rankOf: (record: Record) => readonly [name: string, epoch: number],
): Record[] {
  const highest = new Map<string, { readonly epoch: number; readonly record: Record }>()
  for (const record of records) {
    const [name, epoch] = rankOf(record)
    if (epoch > (highest.get(name)?.epoch ?? -1)) highest.set(name, { epoch, record })
  }
  return Array.from(highest.values(), ({ record }) => record)
}
