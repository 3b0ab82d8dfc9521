/**
 * Detects that a store went back in time. A store that was built again at the same addresses, or restored from a
 * backup, looks as before, but its revisions, and so the tokens, start again. The process that notices writes a mark
 * beside the elections. From then on the mark is part of the token scope in every process.
 */
import { MandateError } from '../errors.ts'
import type { Random } from '../seams/random.ts'
import type { VersionedValue } from '../contract/memo.ts'
import { isForbidden } from './session/failures.ts'

/**
 * The history of the store, as one process knows it. It outlives the driver, which is created again after a time
 * without use.
 */
export class StoreHistory {
  /** The newest revision that was seen. */
  revision = 0n
  /** How often the store went back to an older one. */
  timesBack = 0
  /** All marks that this process has read. Undefined stands for a store without a mark. */
  readonly marks = new Set<string | undefined>([undefined])
  /** How many of the `timesBack` the newest mark covers. */
  marked = 0
  /** What the backend adds to a revision to make a token. */
  readonly tokenBase: bigint

  constructor(tokenBase = 0n) {
    this.tokenBase = tokenBase
  }

  saw(revision: bigint): void {
    if (revision > this.revision) this.revision = revision
  }

  /**
   * `before`: the newest revision known when `at` was requested. Returns true if the store went back and this was not
   * reported yet.
   */
  wentBack(at: bigint, before: bigint): boolean {
    // Another answer may have shown the same step back.
    const isNews = at < before && at < this.revision
    if (isNews) this.timesBack++
    if (at < before || at > this.revision) this.revision = at
    return isNews
  }
}

/** Resolves with undefined if the store never went back, or if this user may not read the mark. */
export async function scopeMark(
  history: StoreHistory,
  store: VersionedValue<bigint>,
  random: Random,
): Promise<string | undefined> {
  try {
    let found = await store.read()
    // If the mark is new, another process has marked this life of the store already.
    if (history.timesBack > history.marked && history.marks.has(found?.value)) {
      await store.replace(found?.version, random.id())
      found = await store.read()
    }
    history.marked = history.timesBack
    history.marks.add(found?.value)
    return found?.value
  } catch (error) {
    // A user may have rights to the keys of one election only.
    if (isForbidden(error)) return undefined
    throw error
  }
}

/** The error for a store whose revisions, and so its tokens, are below earlier ones. */
export function wentBack(
  what: string,
  from: bigint,
  to: bigint,
  tokenBase = 0n,
): MandateError<'PROTOCOL_ERROR'> {
  const reason = `${what} went back from ${from} to ${to}: the store was rebuilt, or restored from a backup`
  const fix =
    'guards refuse tokens below those they have seen, and observers that ran before know no leader. ' +
    `Set tokenBase to at least ${from + tokenBase} in every process, or to the highest number that another one reports`
  return new MandateError('PROTOCOL_ERROR', `${reason}; ${fix}`, { reason })
}
