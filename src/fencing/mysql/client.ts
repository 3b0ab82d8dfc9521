/** The clients that users pass. Their types name only the members that are used, so that any version of `mysql2` fits. */
import { fieldsOf } from '../../clients/foreign-data.ts'

/** A `mysql2/promise` connection. It must be one connection, not a pool. */
export interface MysqlClient {
  query(sql: string): Promise<unknown>
}

/** A connection that a `mysql2/promise` pool has lent. */
export interface MysqlPoolClient extends MysqlClient {
  release(): void
  destroy(): void
}

/** A pool of `mysql2/promise`, or one of `mysql2`, whose connections the work gets with promises too. */
export type MysqlGuardPool<Client = MysqlPoolClient> =
  | { getConnection(): Promise<Client> }
  | { promise(): { getConnection(): Promise<Client> } }

/** The bit of an answer's `serverStatus`. */
const IN_TRANSACTION = 1

/** Reads the answer to a statement without rows. Returns undefined if a wrapper has dropped the status. */
export function isInTransaction(answer: unknown): boolean | undefined {
  const { serverStatus } = fieldsOf([answer].flat()[0])
  return serverStatus === undefined ? undefined : (Number(serverStatus) & IN_TRANSACTION) !== 0
}
