/** How a backend says which guard comes with it. */
import type { mongodbGuard } from '../mongodb-guard.ts'
import type { mysqlGuard } from '../mysql-guard.ts'
import type { postgresGuard } from '../postgres-guard.ts'

/** `createMandate()` passes these in, so that a program with only `createElection()` bundles none of them. */
export interface GuardFactories {
  readonly mongodbGuard: typeof mongodbGuard
  readonly postgresGuard: typeof postgresGuard
  readonly mysqlGuard: typeof mysqlGuard
}

/** A backend for which `createMandate()` offers this `guard`. */
export interface WithGuard<Guard> {
  /**
   * It is a function, so that a log of the backend does not show the pool's password.
   * @internal
   */
  readonly createGuard?: (factories: GuardFactories) => Guard
}
