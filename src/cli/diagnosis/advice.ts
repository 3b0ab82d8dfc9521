/** What the commands tell the user to do about each kind of failure. */
import { isMandateError, kindOf } from '../../errors.ts'
import type { FailureKind } from '../../errors/kinds.ts'

const CHECK_BACKEND =
  'check that what --backend names runs and can be reached from here, and that a cluster has its majority; with TLS, check its settings on both sides'
const GRANT = 'give these credentials the permissions that this backend needs'
const SAME_CREDENTIALS =
  'check the addresses, and give this command and the peers the same secret or certificates'

/** `undefined` means that the message itself says what to do, because the fix differs from case to case. */
export const advice = {
  unavailable: CHECK_BACKEND,
  unreachable: CHECK_BACKEND,
  'unknown-host': CHECK_BACKEND,
  'connect-timeout': CHECK_BACKEND,
  timeout:
    'check that a majority of the peers runs (mandate status), or that the store is not locked or overloaded',
  protocol: 'check that the address is that of the backend, and that peers have the same version',
  tls: 'use TLS on both sides or on neither, and check the port',
  'untrusted-certificate':
    'trust the CA that signed the certificate of the server, and use a host name that the certificate lists',
  'invalid-certificate': 'renew the certificates of the servers or peers, or their CA',
  'certificate-not-yet-valid': 'check the clock of this machine',
  'client-certificate':
    'check the client certificate and its key; for Kubernetes, correct the user in the kubeconfig',
  credentials: 'check the credentials this backend reads from its variables or files',
  permissions: GRANT,
  'election-permissions': GRANT,
  policy: 'more permissions do not help: remove the cause that the server names, or use another namespace',
  'read-only': 'give the address of the primary, and a login that may write there',
  'store-full': 'free some space',
  locked: 'end that transaction, or wait for it',
  'foreign-data': 'keep other data out of the keys of an election',
  'server-error': 'the server can be reached: look at its answer, and at its log',
  'handshake-closed': SAME_CREDENTIALS,
  'peer-credentials': SAME_CREDENTIALS,
  'peer-identity': 'check the addresses, or give these peers their own credentials',
  'wrong-address': undefined,
  'unknown-peer': undefined,
  'removed-peer': "stop the removed peers, and give this command today's list",
  'duplicate-peer': undefined,
  'other-cluster':
    'use the same engine, peers and cluster, in --backend, for every process of one cluster; a data folder belongs to one',
  'other-cluster-name': undefined,
  'other-peer-list':
    'give all processes the same list of peers, letter by letter: `mandate status` says what differs',
  'blank-peer': 'check that all peers can reach each other, and see "A lost disk" in docs/backends/raft.md',
  'blank-peer-awaits-lease': 'wait, because a restart starts that wait again',
  'unclean-restart': undefined,
  'peer-not-ready': undefined,
  'invalid-input': undefined,
  'duplicate-id': 'give every process its own --id, or wait until the other one has ended',
  'insecure-listener': 'listen on 127.0.0.1, or spell out that it is insecure in a network that you trust',
  'address-in-use': 'end the process that listens there, or choose another port (for a peer: in every URL)',
  'folder-in-use':
    'end that process, or give this one its own --data; a second job or an observer beside a peer needs neither --self nor --data, and with discover no expect',
  'unusable-folder': 'check the folder and its disk',
  'unreadable-file': 'check the path of the file, and who may read it',
  'corrupt-data': undefined,
  'disk-full': 'free some space, then start this again; if this is a peer, the others go on without it',
  'backend-module': 'check this module, and the address and credentials that it uses',
  limit: undefined,
  unsupported: undefined,
  'not-leader': undefined,
  'job-incomplete': undefined,
  cancelled: undefined,
  closed: undefined,
  internal:
    'if the lines above name a problem of this machine, solve it; otherwise this is a defect of Mandate: please report it with them',
} satisfies Record<FailureKind, string | undefined>

export function fixOf(error: unknown): string | undefined {
  const kind = isMandateError(error) ? kindOf(error) : undefined
  return kind && advice[kind]
}
