import type { Backend, BackgroundFailure, Guarantee } from '../contract/backend.ts'
import type { BackendDescription } from './description.ts'
import type { Fields } from './fields.ts'
import type { BackendUrl } from './url-grammar.ts'
import type { StoreFacts } from '../contract/store-facts.ts'

export interface BackendContext {
  /** Gets failures that belong to no call, such as a lost connection. */
  readonly onBackgroundFailure: (failure: BackgroundFailure) => void
  /** Gets a sentence for the user, once, at the start. */
  readonly warn: (message: string) => void
  /** The lease of this process, if the user chose it. */
  readonly leaseMs?: number | undefined
  /** This process has no session from which its peer could learn `leaseMs`. */
  readonly onlyVotes?: boolean
  /** How long a module may take to make its backend. @default Infinity */
  readonly moduleLimitMs?: number
}

/** The consequences of a lease for a leader, in ms. */
export interface LeaseTimes {
  /** Without contact for this time, a leader gives up. @default the lease */
  readonly usedMs: number
  /** The rest of the lease just before a renewal that comes in time. @default nine tenths of the lease */
  readonly leastRemainingMs: number
  /** From the death of a leader's machine to its successor, at most. @default the lease */
  readonly takeoverMs: number
  /** More figures for `mandate config print`, in ms if their name ends in `Ms`. @default none */
  readonly figures: Readonly<Record<string, number>>
}

/** How `mandate doctor` examines a backend. A backend that gives none of these still gets the test election. */
export interface DoctorSupport<Description> {
  /** Asks the store about itself. If this rejects, the test election reports why. */
  facts?(description: Description, signal: AbortSignal): Promise<StoreFacts>
  readonly tooOld?: { readonly versions: RegExp; readonly fix: string }
  /** For a store whose `servers` must all belong to one cluster. */
  readonly cluster?: {
    withOnly(description: Description, server: string): Description
    /** The setting of the servers that lists the members. */
    readonly setting: string
    /** Completes "check that the server …" for one that does not answer. @default 'runs' */
    readonly requirement?: string
  }
  /** The certificates whose dates are checked. @default the files of `tls` */
  certificateFiles?(description: Description): {
    readonly caFile?: string | undefined
    readonly certFile?: string | undefined
  }
  /** A client certificate that has no file of its own. */
  clientCertificate?(
    description: Description,
    signal: AbortSignal,
  ): Promise<{ readonly name: string; readonly pem: string | undefined }>
  /** Leaves out the side effects of leading, which a test election must not have. */
  forTest?(description: Description): Description
  /** Names an election to read instead, if winning the election `test` would disturb the job. */
  electionToRead?(description: Description, test: string): string | undefined
}

/** Everything that URLs, configuration files and commands need to know about one kind of backend. */
export interface BackendKind<Description extends BackendDescription = BackendDescription> {
  readonly type: Description['type']
  /** Schemes of its URLs, and words for `type` in a configuration file. */
  readonly schemes: readonly string[]
  /** The fields that its URL holds before the keys. Problems are added to the list. */
  fieldsOf(url: BackendUrl, problems: string[]): Readonly<Record<string, unknown>>
  describe(fields: Fields): Description
  /** True if `describe` reads the key `tls`. */
  readonly takesTls?: true
  /** The addresses that the user has listed. */
  servers?(description: Description): readonly string[]
  /** Settings that are valid but probably mistaken. */
  warnings?(description: Description): readonly string[]
  readonly doctor?: DoctorSupport<Description>
  /** The lease of `run` without `--lease`. @default that of `run` */
  leaseMs?(description: Description): number
  times?(description: Description, leaseMs: number): Partial<LeaseTimes>
  /** Imports the backend only now. @throws what its own checks throw */
  create(description: Description, context: BackendContext): Promise<Backend<Guarantee>>
}
