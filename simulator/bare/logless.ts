/** The common part of the bare worlds of engines without a log. */
import type {
  ProtocolOptions,
  SessionCallbacks,
  SessionProtocol,
} from '../../src/embedded/drivers/logless/engine.ts'
import type { EngineHost } from '../../src/embedded/cluster/peer/peer-engine.ts'
import type {
  AnswerMessage,
  RequestMessage,
  CarriedMessage,
  Core,
  CoreStart,
  EngineMessages,
} from '../../src/embedded/cluster/logless/core.ts'
import { LoglessEngine } from '../../src/embedded/cluster/logless/logless-engine.ts'
import type { EngineTap } from '../../src/embedded/cluster/logless/peer-options.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { ElectionStatus } from '../../src/embedded/cluster/wire/messages.ts'
import type { BareLife, BareSession } from './session-life.ts'
import type { BareEngine, BarePeerOptions, Machine } from './environment.ts'
import { BareWorld } from './world.ts'

export type Answered<Reply> = Extract<AnswerMessage<Reply>, { type: 'answer' }>

export interface LoglessWords<Request, Reply> {
  readonly toPeer: CarriedMessage<Request, Reply>
  readonly fromHolder: RequestMessage<Request>
  readonly toHolder: AnswerMessage<Reply>
}

export abstract class LoglessWorld<Request, Reply, Written extends object> extends BareWorld<
  LoglessWords<Request, Reply>
> {
  protected abstract readonly messages: EngineMessages<Request, Reply, Written>
  /** By place, the core of the peer as it is or was last. */
  readonly #cores = new Map<number, Core<Request, Reply, Written>>()

  protected abstract createCore(
    machine: Machine<LoglessWords<Request, Reply>>,
    start: CoreStart<Written>,
  ): Core<Request, Reply, Written>
  protected abstract createSession(
    options: ProtocolOptions,
    life: SessionCallbacks<Request>,
  ): SessionProtocol<Reply>
  /** The election as a peer knows it; undefined: it does not. */
  electionAt(place: number, election: string): ElectionStatus | undefined {
    return this.#cores.get(place)?.elections(election, this.machineAt(place).clock.monotonicMs())[0]
  }

  /** The messages of a peer's core. */
  protected abstract tapOf(place: number): EngineTap<Request, Reply>

  /** The peer answers a session of its process. */
  protected answers(
    _machine: Machine<LoglessWords<Request, Reply>>,
    session: SessionProtocol<Reply>,
    { from, replies }: Answered<Reply>,
  ): void {
    session.heard(from, replies)
  }

  override createEngine(
    machine: Machine<LoglessWords<Request, Reply>>,
    options: BarePeerOptions<LoglessWords<Request, Reply>>,
    host: EngineHost<CarriedMessage<Request, Reply>, AnswerMessage<Reply>>,
  ): BareEngine<LoglessWords<Request, Reply>> {
    const createCore = (start: CoreStart<Written>): Core<Request, Reply, Written> => {
      const core = this.createCore(machine, start)
      this.#cores.set(machine.place, core)
      return core
    }
    return new LoglessEngine(
      { ...options, ...this.messages, createCore, tap: this.tapOf(machine.place) },
      host,
    )
  }

  override openSession(
    machine: Machine<LoglessWords<Request, Reply>>,
    { options, life }: { readonly options: ProtocolOptions; readonly life: BareLife },
  ): BareSession {
    const link = (machine.process as NonNullable<typeof machine.process>).connect({
      up: () => protocol.up(),
      message: (message) => {
        if (message.type === 'answer' && message.session === protocol.key)
          this.answers(machine, protocol, message)
      },
    })
    const post = (message: RequestMessage<Request>): void => link.send(message)
    const protocol = this.createSession(options, Object.assign(life, { post }))
    return { protocol, link }
  }
}

/** The content that a peer's core wrote into this record; null: another part wrote it. */
export function writtenIn<Written>(record: LogRecord): Written | null {
  return record.type === 'engine' ? (record.record as Written) : null
}
