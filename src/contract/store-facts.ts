/** What a store tells `mandate doctor` about itself. Anything that it hides from this client is left out. */
export interface StoreFacts {
  readonly version?: string | undefined
  /** The clock of the server, as Unix time in ms. */
  readonly wallMs?: number | undefined
  /** Problems that a test election would not reveal. Each becomes a failed check. */
  readonly problems?: readonly { readonly name: string; readonly found: string; readonly fix: string }[]
}
