/** The counter under a lock, with one of its three processes on the previous release. */
import { playLockCounter } from '../servers/lock-counter.ts'
import { built, previousVersion } from './releases.ts'
import { storesOf } from './stores.ts'

const beside = async (): Promise<string> => (await built(previousVersion)).folder

for (const store of storesOf(previousVersion))
  if (store !== 'paxos' && store !== 'bully') playLockCounter(store, { leaseMs: 3000, beside })
