import { drainFolder, isMachineDrained } from '../system/drain-folder.ts'
import type { Resolved } from './config/config.ts'

/**
 * True if the peer of this process may vote before its candidate campaigns. A peer without data learns the lease from that
 * campaign, so it must be told.
 */
export function standsLate({ health, observe }: Resolved): boolean {
  try {
    return health.value !== undefined || observe.value || isMachineDrained(drainFolder(process.env))
  } catch {
    // The candidate reports a drain folder that cannot be used.
    return true
  }
}
