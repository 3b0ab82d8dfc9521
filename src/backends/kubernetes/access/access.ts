/** The connection to one API server, wherever its settings come from. */

export interface Credentials {
  /** Value of the `Authorization` header. */
  readonly authorization?: string | undefined
  /** PEM, for mutual TLS. */
  readonly certificate?: string | undefined
  readonly key?: string | undefined
  /** Sent with every request, such as headers for impersonation. */
  readonly headers?: Readonly<Record<string, string | readonly string[]>> | undefined
}

export interface ClusterAccess {
  /** `https://host:port/base` without a slash at the end. */
  readonly server: string
  /** The namespace of the Leases, unless the user names one. */
  readonly namespace: string
  /**
   * PEM of the CAs to trust; undefined: those of the system. Read again for each connection, because it
   * rotates.
   */
  readonly authorities: () => string | undefined
  /** The server's certificate was refused. Resolves when the authorities were read again. */
  distrusted?(): Promise<void>
  /** Accepts any certificate of the server. */
  readonly skipVerification: boolean
  /** The name that the server's certificate must have, if it differs from the host. */
  readonly serverName?: string | undefined
  /** The credentials for the next request. `renew`: the server refused the last ones. */
  credentials(o: { readonly renew: boolean; readonly signal: AbortSignal }): Promise<Credentials>
}
