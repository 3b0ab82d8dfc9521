import type { ConsulApi } from '../../clients/consul/api.ts'

/** The poll of the memo covers for a broken connection, so this query can wait much longer than an election's. */
const WAIT_MS = 50_000
/** Consul adds up to a sixteenth to the wait. */
const TIMEOUT_MS = 60_000

/** Serves `Memo.watch`. It stays out of `KeyWatches`, so that it never counts towards the limit on elections. */
export async function watchMemo(
  api: ConsulApi,
  key: string,
  changed: () => void,
  signal: AbortSignal,
): Promise<void> {
  for (let after = 0n, version: bigint | undefined; ;) {
    const query = { key, recurse: false, after, waitMs: WAIT_MS }
    const { entries, index } = await api.watchKeys(query, { timeoutMs: TIMEOUT_MS, signal })
    // The store was restored, so the old index could take forever to come round.
    if (index < after) return
    if (after === 0n || entries[0]?.modifyIndex !== version) changed()
    after = index
    version = entries[0]?.modifyIndex
  }
}
