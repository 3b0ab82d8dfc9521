import type { Transport } from '../../../seams/transport.ts'
import type { DiskQueue } from './disk-queue.ts'
import type { PeerStatus } from '../wire/messages.ts'
import type { PeerContacts } from './peer-contacts.ts'
import type { HostOptions } from './peer-engine.ts'

const ONE_WAY = 'it is reachable, but does not connect back; check its list of peers, and the firewall'

interface StatusDeps {
  readonly contacts: PeerContacts
  readonly transport: Pick<
    Transport<never, never, never>,
    'problem' | 'problemKind' | 'receivesFrom' | 'expiries'
  >
  readonly disk: Pick<DiskQueue<never>, 'lastWriteMs' | 'problem'>
}

/** The part of the status that needs no engine, and so is all that a peer without data reports. */
export function peerStatus(
  { self, cluster, version, peers, gateways = peers, storage, clock }: HostOptions<never, never, never>,
  { contacts, transport, disk }: StatusDeps,
): PeerStatus {
  const now = clock.monotonicMs()
  const { lastWriteMs } = disk
  const expiries = transport.expiries?.()
  return {
    peer: self,
    cluster,
    version,
    role: 'follower',
    term: 0,
    leader: null,
    quorum: false,
    elections: [],
    commitIndex: 0,
    appliedIndex: 0,
    logBytes: storage.bytes(),
    logBytesMax: Number.MAX_SAFE_INTEGER,
    ...(lastWriteMs !== undefined && { lastWriteMs }),
    ...(expiries !== undefined && { expiries }),
    peers: Object.entries(gateways).map(([id, address]) =>
      id === self
        ? { id, address, reachable: true, lastHeardMs: 0, problem: disk.problem ?? null }
        : {
            id,
            address,
            reachable: contacts.isUp(id),
            lastHeardMs: contacts.silentMs(id, now),
            problem: transport.problem(id) ?? (transport.receivesFrom?.(id) === false ? ONE_WAY : null),
            problemKind: transport.problemKind?.(id),
          },
    ),
  }
}
