/** The bare world of a bully with a quorum. */
import { bullyEngine } from '../../src/embedded/drivers/bully/engine.ts'
import type { BullyReply, BullyRequest, BullyWrite } from '../../src/embedded/drivers/bully/messages.ts'
import type { Core, CoreStart } from '../../src/embedded/cluster/logless/core.ts'
import type { EngineTap } from '../../src/embedded/cluster/logless/peer-options.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import { LoglessWorld, writtenIn, type LoglessWords } from '../bare/logless.ts'
import type { BareLog, Machine } from '../bare/environment.ts'
import type { CorePlan } from '../core/core-plan.ts'
import type { Trace } from '../history/trace.ts'
import { BullyClaims } from './bully-claims.ts'

type Peer = Machine<LoglessWords<BullyRequest, BullyReply>>

export class BullyWorld extends LoglessWorld<BullyRequest, BullyReply, BullyWrite> {
  readonly claims: BullyClaims
  protected readonly messages = bullyEngine.messages
  protected readonly createSession = bullyEngine.createSession

  constructor(plan: CorePlan, trace: Trace, log?: BareLog) {
    super('bully', plan, trace, log)
    this.claims = new BullyClaims(plan, () => this.scheduler.now)
  }

  protected override createCore(
    _machine: Peer,
    start: CoreStart<BullyWrite>,
  ): Core<BullyRequest, BullyReply, BullyWrite> {
    const { timing } = this.plan
    return bullyEngine.createCore({ timing, tokenBase: 0n }, start)
  }

  protected override tapOf(place: number): EngineTap<BullyRequest, BullyReply> {
    const { id } = this.machineAt(place)
    return {
      asked: ({ session }, request) => {
        if (request.type === 'keepalive') this.claims.heard(place, session)
        if (request.type === 'peer' && request.message.type === 'keepalive')
          this.claims.heard(place, request.message.session)
      },
      asks: (_to, request) => {
        if (request.type === 'peer') this.claims.says(place, request.message)
      },
      // From the voter of the same process. Other messages are checked when they are sent.
      answers: ({ session }, reply) => {
        if (reply.type === 'ack' && reply.ack.voter === id)
          this.claims.tells(place, { type: 'keepalive-ack', session, ...reply.ack })
      },
    }
  }

  override starts({ place }: Peer): void {
    this.claims.started(place)
  }

  override persists({ place }: Peer, written: LogRecord): void {
    for (const record of writtenIn<BullyWrite>(written)?.records ?? []) this.claims.persists(place, record)
  }

  override isDurable({ place }: Peer, written: LogRecord): void {
    for (const record of writtenIn<BullyWrite>(written)?.records ?? []) this.claims.durable(place, record)
  }
}
