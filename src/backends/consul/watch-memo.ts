import type { ConsulApi } from '../../clients/consul/api.ts'
import type { BackendEnv } from '../../contract/backend.ts'
import { pause } from '../../waiting/pause.ts'

/** The poll of the memo covers for a broken connection, so this query can wait much longer than an election's. */
const WAIT_MS = 50_000
/** Consul adds up to a sixteenth to the wait. */
const TIMEOUT_MS = 60_000
/** Older servers answer a query for a missing key after any write. This keeps those answers as rare as the polls were. */
const REST_MS = 2500

/** Serves `Memo.watch`. It stays out of `KeyWatches`, so that it never counts towards the limit on elections. */
export async function watchMemo(
  { api, env }: { readonly api: ConsulApi; readonly env: BackendEnv },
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
    else if (index !== after) await pause(env.clock, REST_MS, signal)
    after = index
    version = entries[0]?.modifyIndex
  }
}
