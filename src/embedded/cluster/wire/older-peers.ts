/**
 * Peers of older releases send a failure as a sentence without a kind. This is the only file that reads those sentences.
 * The patterns describe what was released, so they do not change when today's messages do.
 */
import type { FailureKind } from '../../../errors/kinds.ts'
import { AWAITS_EXPIRY } from '../../protocols/registry/registry.ts'

const BLANK_PEER = /^peer '([^']+)' has no data yet, and waits/

/** The first match applies. */
const KINDS: readonly (readonly [RegExp, FailureKind])[] = [
  [/^peer '.*' has no data yet, and waits from its start for the longest lease/, 'blank-peer-awaits-lease'],
  [BLANK_PEER, 'blank-peer'],
  [/^peer '.*' belongs to cluster .*the same `cluster`/, 'other-cluster-name'],
  [/^peer '.*' belongs to cluster /, 'other-peer-list'],
  [/^peer '.*' was removed from the cluster/, 'removed-peer'],
  [/^peer '.*' answers there, not /, 'wrong-address'],
  [/^peer '.*' does not vote yet/, 'peer-not-ready'],
  [/^another process runs as peer '.*' with another folder/, 'duplicate-peer'],
  [/^the credentials of '.*' are not those of peer /, 'peer-identity'],
  [/^it was not stopped cleanly/, 'unclean-restart'],
  [/^no answer from /, 'connect-timeout'],
]

export function kindFromOlderPeer(message: string): FailureKind | undefined {
  return KINDS.find(([words]) => words.test(message))?.[1]
}

/** The id that an older peer without data names in its refusal. */
export function idOfOlderBlankPeer(message: string): string | undefined {
  return BLANK_PEER.exec(message)?.[1]
}

/** The released format of the log has no kind for this refusal, so its entries are recognized by their text. */
export const isAwaitingExpiry = (message: string): boolean => message === AWAITS_EXPIRY
