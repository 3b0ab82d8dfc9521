/** The options of a peer whose engine has no log. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { Storage } from '../../../seams/storage.ts'
import type { Transport } from '../../../seams/transport.ts'
import type { Shape } from '../wire/shapes.ts'
import type { BootstrapOptions } from '../membership/membership-options.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import type { PeerIdentity } from '../peer/peer-options.ts'
import type {
  AnswerMessage,
  RequestMessage,
  CarriedMessage,
  Core,
  CoreStart,
  EngineName,
  SessionAddress,
} from './core.ts'

export type EngineTransport<Request, Reply> = Transport<
  CarriedMessage<Request, Reply>,
  RequestMessage<Request>,
  AnswerMessage<Reply>
>

export interface EnginePeerOptions<Request, Reply, Record extends object> {
  readonly engine: EngineName
  readonly createCore: (start: CoreStart<Record>) => Core<Request, Reply, Record>
  readonly record: Shape<Record>
  /** See `EngineMessages.compacted`. */
  readonly compacted: (records: readonly Record[]) => readonly Record[]
  /** Shorter logs are not compacted. @default 1 MiB */
  readonly logBytesMin?: number | undefined
  readonly self: PeerId
  /** The peers' addresses by id. The addresses are used only for `status`. */
  readonly peers: Readonly<globalThis.Record<PeerId, string>>
  readonly cluster: string
  readonly version: string
  readonly clock: Clock
  readonly storage: Storage<LogRecord>
  /** If absent, a peer without data takes part immediately. */
  readonly bootstrap?: BootstrapOptions | undefined
  /** Called when the storage is open, because the handshake needs the recovered identity. */
  readonly transport: (identity: PeerIdentity) => EngineTransport<Request, Reply>
  report(failure: { readonly during: string; readonly error: unknown }): void
  /** Called after each write to the log, with its duration. */
  wrote?(ms: number): void
  /** Events that the simulator cannot observe at the seams. */
  readonly tap?: EngineTap<Request, Reply> | undefined
  /** See `HostOptions.soon`. */
  soon?(task: () => void): void
}

/** The requests and replies of a peer's core, including those of its own process. */
export interface EngineTap<Request, Reply> {
  /** Called before the core handles the request. */
  asked(from: SessionAddress, request: Request): void
  /** Called when the records that the reply waits for are durable. */
  answers(to: SessionAddress, reply: Reply): void
  asks(to: PeerId, request: Request): void
}
