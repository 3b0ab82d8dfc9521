/** The pauses and the errors for a row that an open transaction holds. */
import { lockTitleIn } from '../../contract/titles.ts'
import { MandateError } from '../../errors.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'

/** The first and the longest delay before a write is retried after it hit a locked row or lost to a faster rival. */
export const RETRY_MS = [20, 200] as const

export function lockedRow({ election, metadata }: Claim): MandateError {
  const message = `an open transaction holds the row of the ${lockTitleIn(metadata) ?? `election '${election}'`}`
  return new MandateError('BACKEND_UNAVAILABLE', message, {}, { kind: 'locked' })
}

export function blockedTakeover({ election, metadata }: Claim): Error {
  const lock = lockTitleIn(metadata)
  const [vacancy, last] =
    lock === undefined ? [`leads '${election}'`, 'leader'] : [`holds the ${lock}`, 'holder']
  return new Error(
    `nobody ${vacancy}, but an open transaction holds its row, probably one of the last ${last}. If that process hangs, end it or its database connection. A full disk on the server can also block a commit`,
  )
}
