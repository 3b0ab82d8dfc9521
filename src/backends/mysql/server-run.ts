/**
 * Tells a server that has kept running from one that was restarted.
 *
 * The identity of a server ends with the upper bits of `uuid_short()`, which are its start time in seconds. The lower
 * 24 bits count the calls, and every read makes one, so after some weeks they carry into the start time. The identity
 * then changes although nothing was lost, and new leaders and jobs would wait for a lease. It has to stay as it is,
 * because other releases compare it with the one in the data-loss marker.
 *
 * The size of a step does not show whether it is a carry, since a server can also crash seconds after its start. So we
 * ask the server when it really started. Its current run has had every number from that second up to the present one,
 * and an earlier run only lower ones. A server that does not answer leaves every change a sign of data loss.
 */
import type { Call } from '../database/election-table.ts'
import type { SqlRequests } from '../database/sql-requests.ts'
import { UPTIME } from './statements.ts'

/** The identities that one server has had since its start, by their seconds. */
interface Run {
  readonly server: string
  readonly first: number
  readonly last: number
}

/** Implements `ElectionTable.continuationOf`. */
export async function continuationOf(
  identity: string,
  sql: Pick<SqlRequests, 'unlessRefused'>,
  o: Call,
): Promise<(earlier: string) => boolean> {
  const [row] = (await sql.unlessRefused(UPTIME, o)) ?? []
  if (row === undefined) return () => false
  const { server, second } = partsOf(String(row['server_identity']))
  const first = Math.floor(Number(row['now_us']) / 1_000_000) - Number(row['uptime_s'])
  const run = { server, first, last: second }
  // The answer may come from another server or run than `identity` did, so both identities have to be part of it.
  return (earlier) => isPartOf(run, identity) && isPartOf(run, earlier)
}

function isPartOf(run: Run, identity: string): boolean {
  const { server, second } = partsOf(identity)
  return server === run.server && second >= run.first && second <= run.last
}

/** Above the 32 bits of the start time, the number has the lowest byte of `server_id`. */
function partsOf(identity: string): { readonly server: string; readonly second: number } {
  const dot = identity.lastIndexOf('.')
  return { server: identity.slice(0, dot), second: Number(identity.slice(dot + 1)) % 2 ** 32 }
}
