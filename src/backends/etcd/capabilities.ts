import type { BackendCapabilities } from '../../contract/backend.ts'

export const etcdCapabilities: BackendCapabilities = {
  guarantee: 'linearizable',
  // Only the end of a lease frees an election. etcd has no other evidence that a leader is dead.
  exclusivity: ['time'],
  tokenSource: 'etcd create revision',
  // By create revision, because etcd's own clients have no priority.
  order: 'queue',
  transfer: 'none',
  proclaim: true,
  earlyLoss: ['operator'],
  // A lease has whole seconds, and a server may grant more than requested.
  limits: { minLeaseMs: 1000, nameBytes: 253, metadataBytes: 4096, nestedNames: false },
}
