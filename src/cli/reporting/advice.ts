/** What the commands tell the user to do about each kind of failure. */
import { isMandateError, kindOf } from '../../errors.ts'
import type { FailureKind } from '../../errors/kinds.ts'

const CHECK_BACKEND =
  'check that the backend is running and reachable from here, and that a cluster has a quorum; with TLS, check the settings on both sides'
const GRANT = 'grant these credentials the permissions that this backend needs'
const SAME_CREDENTIALS =
  'check the addresses, and give this command and the peers the same secret or certificates'

/** `undefined` means that the message itself says what to do, because the fix differs from case to case. */
export const advice = {
  unavailable: CHECK_BACKEND,
  unreachable: CHECK_BACKEND,
  'unknown-host': CHECK_BACKEND,
  'connect-timeout': CHECK_BACKEND,
  timeout:
    'check that a majority of the peers is running (mandate status), or that the store is not locked or overloaded',
  protocol: 'check that the address is that of the backend, and that peers have the same version',
  tls: 'use TLS on both sides or on neither, and check the port',
  'tls-required': 'add sslmode=verify-full to the URL',
  'untrusted-certificate':
    'trust the CA that signed the certificate of the server, and use a host name that the certificate lists',
  'invalid-certificate': 'renew the certificates of the servers or peers, or their CA',
  'certificate-not-yet-valid': 'check the clock of this machine',
  'client-certificate':
    'check the client certificate and its key; for Kubernetes, correct the user in the kubeconfig',
  credentials: 'check the credentials this backend reads from environment variables or files',
  permissions: GRANT,
  'election-permissions': GRANT,
  policy: 'more permissions do not help: remove the cause that the server names, or use another namespace',
  'read-only': 'use the address of the primary, and credentials that may write there',
  'store-full': 'free some space',
  locked: 'end that transaction, or wait for it',
  'foreign-data': 'keep other data out of the keys of an election',
  'server-error': 'the server is reachable: check its response and its log',
  'handshake-closed': SAME_CREDENTIALS,
  'peer-credentials': SAME_CREDENTIALS,
  'peer-identity': 'check the addresses, or give these peers their own credentials',
  'wrong-address': undefined,
  'unknown-peer': undefined,
  'removed-peer': 'stop the removed peers, and give this command the current list',
  'duplicate-peer': undefined,
  'other-cluster':
    'use the same engine, peers and cluster, in --backend, for every process of one cluster; a data directory belongs to one',
  'other-cluster-name': undefined,
  'other-peer-list': 'give all processes exactly the same list of peers: `mandate status` says what differs',
  'blank-peer': 'check that all peers can reach each other, and see "A lost disk" in docs/backends/raft.md',
  'blank-peer-awaits-lease': 'wait, because a restart resets that wait',
  'unclean-restart': undefined,
  'peer-not-ready': undefined,
  'invalid-input': undefined,
  'duplicate-id': 'give every process its own --id, or wait until the other one has ended',
  'insecure-listener':
    'listen on 127.0.0.1, or explicitly allow insecure connections on a network that you trust',
  'address-in-use': 'stop the process that listens there, or choose another port (for a peer: in every URL)',
  'folder-in-use':
    'stop that process, or give this one its own --data; a second job or an observer beside a peer needs neither --self nor --data, and with discover no expect',
  'unusable-folder': 'check the directory and its disk',
  'unreadable-file': 'check the path of the file, and who may read it',
  'corrupt-data': undefined,
  'disk-full': 'free some space, then start this again; if this is a peer, the others continue without it',
  'backend-module': 'check this module, and the address and credentials that it uses',
  limit: undefined,
  unsupported: undefined,
  'not-leader': undefined,
  'job-incomplete': undefined,
  'unknown-job': undefined,
  'nothing-to-retry': undefined,
  interrupted: undefined,
  cancelled: undefined,
  closed: undefined,
  internal:
    'if the lines above show a problem with this machine, fix it; otherwise this is a bug in Mandate: please report it with those lines',
} satisfies Record<FailureKind, string | undefined>

export function fixOf(error: unknown): string | undefined {
  const kind = isMandateError(error) ? kindOf(error) : undefined
  return kind && advice[kind]
}
