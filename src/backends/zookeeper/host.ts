import type { BackendEnv } from '../../contract/backend.ts'
import type { ZooKeeperClient } from '../../clients/zookeeper/client.ts'
import type { Acl } from '../../clients/zookeeper/records.ts'
import type { Dialect } from './dialects.ts'

export interface ZooKeeperSessionOptions {
  readonly client: ZooKeeperClient
  readonly env: BackendEnv
  readonly dialect: Dialect
  readonly acl: readonly Acl[]
  readonly tokenBase: bigint
  readonly scope: string
  readonly candidateId: string
}

/** The state that the candidacies of one session share. */
export interface ZooKeeperHost extends ZooKeeperSessionOptions {
  /** Declares whether a candidacy needs proof of the session's renewals. */
  readonly prove: (candidacy: object, isNeeded: boolean) => void
}
