import type { Candidacy } from '../../contract/backend.ts'
import { releaseOf } from '../../contract/titles.ts'
import { MandateError } from '../../errors.ts'
import type { ElectionSettings } from '../options.ts'

/** Leaves a candidacy, and reports a failure. Never rejects: the store frees the election when the lease has run out. */
export async function leave(
  candidacy: Candidacy,
  { name, metadata, env, closeLimit }: ElectionSettings,
): Promise<void> {
  try {
    if (
      (await candidacy.leave({ signal: closeLimit.signal })) !== 'unknown' ||
      candidacy.hasReported === true
    )
      return
    throw new MandateError(
      'BACKEND_UNAVAILABLE',
      'no answer; the store frees the election when the lease has run out',
      {},
    )
  } catch (error) {
    env.report({ during: releaseOf(name, metadata), activity: 'release', error })
  }
}
