/**
 * In some plans of Raft, peers begin as release 0.1.0 and are upgraded at a restart. Such a peer runs today's code
 * behind the older handshake and wire. `test/upgrade/first-release.long.test.ts` runs the real release.
 */
import type { Membership } from '../../src/embedded/cluster/membership/membership.ts'
import type { Wire } from '../../src/embedded/cluster/wire/wire.ts'
import type { AnyPeerMessage } from '../history/history.ts'
import { losesDisks } from './lost-disks.ts'
import { withoutNewerFields } from '../network/older-wire.ts'
import type { Action, Plan } from '../plan/plan.ts'
import { Stream } from '../plan/random-streams.ts'

const SHARE_OF_PLANS = 0.1
/** Release 0.1.0 cannot compact its log. With this limit today's code does not either, within a simulated run. */
export const OLDER_LOG_BYTES_MAX = 256 * 1024 * 1024

export function withOlderPeers(plan: Plan, share = SHARE_OF_PLANS): Plan {
  const chance = new Stream(`${plan.seed} older peers`)
  if (plan.protocol !== 'raft' || !chance.chance(share)) return plan
  const peers = chance.shuffled(plan.processes.filter(({ isPeer }) => isPeer))
  const older = peers.slice(0, 1 + chance.below(peers.length))
  // An older peer that needs a snapshot, and a blank peer beside it, wait for the upgrade. No liveness holds until then.
  const mustUpgrade = plan.logBytesMax < OLDER_LOG_BYTES_MAX || losesDisks(plan)
  const restarts: Action[] = []
  const processes = plan.processes.map((machine) => {
    if (!older.includes(machine)) return machine
    const { name: process } = machine
    // With an empty folder 0.1.0 votes at once, and today's code does not. So a lost disk brings the upgrade.
    const loss = plan.actions.find((action) => action.type === 'disk-loss' && action.process === process)
    const at = Math.min(Math.round(chance.between(0.2, 1) * plan.healAtMs) - 1, loss?.at ?? Infinity)
    if (mustUpgrade || chance.chance(0.5)) restarts.push({ at, type: 'crash', process, backAfterMs: 200 })
    return { ...machine, olderUntilMs: at }
  })
  return { ...plan, processes, actions: [...plan.actions, ...restarts].toSorted((a, b) => a.at - b.at) }
}

/**
 * Changes the answers that the links get. The handshake of 0.1.0 has no `membership`, which is how newer peers
 * recognize it. It ignores that field of other peers, and rejects a known peer that comes with another folder.
 */
export function makeHandshakeOlder(membership: Membership): void {
  const older: Pick<Membership, 'met' | 'letsReplace' | 'isNew'> = {
    met: (peer, { storageId }, { known = storageId }) =>
      known === storageId ? undefined : `peer '${peer}' has another folder`,
    letsReplace: () => false,
    isNew: () => false,
  }
  Object.defineProperty(Object.assign(membership, older), 'advertised' satisfies keyof Membership, {
    value: undefined,
  })
}

/** Messages between peers lose their newer fields in both directions. */
export function olderWire<ToPeer extends AnyPeerMessage, FromHolder, ToHolder>(
  wire: Wire<ToPeer, FromHolder, ToHolder>,
): Wire<ToPeer, FromHolder, ToHolder> {
  return {
    ...wire,
    peers: {
      encode: (message) => wire.peers.encode(withoutNewerFields(message)),
      decode: (bytes) => withoutNewerFields(wire.peers.decode(bytes)),
    },
  }
}
