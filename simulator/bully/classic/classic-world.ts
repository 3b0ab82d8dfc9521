/** The bare world of a classic bully. */
import { classicEngine } from '../../../src/embedded/drivers/bully/classic/engine.ts'
import { ClassicCore } from '../../../src/embedded/drivers/bully/classic/core.ts'
import type { ClassicRequest, ClassicWrite } from '../../../src/embedded/drivers/bully/classic/messages.ts'
import type { BullyReply } from '../../../src/embedded/drivers/bully/messages.ts'
import type { SessionProtocol } from '../../../src/embedded/drivers/logless/engine.ts'
import type { Core, CoreStart } from '../../../src/embedded/cluster/logless/core.ts'
import type { EngineTap } from '../../../src/embedded/cluster/logless/peer-options.ts'
import type { LogRecord } from '../../../src/embedded/cluster/wire/disk-format.ts'
import type { Classic } from '../../../src/embedded/protocols/bully/classic/state.ts'
import { step } from '../../../src/embedded/protocols/bully/classic/step.ts'
import type { ClassicEffect, ClassicInput } from '../../../src/embedded/protocols/bully/classic/types.ts'
import type { Leadership } from '../../bare/candidate.ts'
import { LoglessWorld, writtenIn, type Answered, type LoglessWords } from '../../bare/logless.ts'
import { ProcessTask } from '../../bare/process-task.ts'
import type { BareLog, Machine } from '../../bare/environment.ts'
import type { Seen } from '../../bare/world.ts'
import type { CorePlan } from '../../core/core-plan.ts'
import type { Trace } from '../../history/trace.ts'
import { about, ClassicClaims } from './classic-claims.ts'

type Peer = Machine<LoglessWords<ClassicRequest, BullyReply>>

export class ClassicWorld extends LoglessWorld<ClassicRequest, BullyReply, ClassicWrite> {
  readonly claims: ClassicClaims
  protected readonly messages = classicEngine.messages
  protected readonly createSession = classicEngine.createSession

  constructor(plan: CorePlan, trace: Trace, log?: BareLog) {
    super('classic bully', plan, trace, log)
    this.claims = new ClassicClaims(plan.timing, () => this.scheduler.now)
  }

  protected override createCore(
    machine: Peer,
    start: CoreStart<ClassicWrite>,
  ): Core<ClassicRequest, BullyReply, ClassicWrite> {
    return new ClassicCore(this.plan.timing, start, (classic, input, now) =>
      this.#step(machine, { classic, input, now }),
    )
  }

  #step(
    { id, place, run }: Peer,
    {
      classic,
      input,
      now,
    }: { readonly classic: Classic; readonly input: ClassicInput; readonly now: number },
  ): ClassicEffect[] {
    if (input.type === 'message') this.claims.delivered(place, input.from, input.message, { now, run })
    if (input.type === 'evidence') this.claims.evidence(place, input.peer, now)
    const effects = step(classic, input, now)
    for (const effect of effects)
      if (effect.type === 'observed')
        this.claims.follows(place, effect.election, { peer: id, reign: effect.reign, now })
    return effects
  }

  protected override tapOf(): EngineTap<ClassicRequest, BullyReply> {
    return { asked: () => undefined, answers: () => undefined, asks: () => undefined }
  }

  /** A candidate that has to stop needs a moment until it is notified. */
  protected override answers(
    { process, clock, chance }: Peer,
    session: SessionProtocol<BullyReply>,
    { from, replies }: Answered<BullyReply>,
  ): void {
    for (const reply of replies) {
      if (reply.type !== 'superseded' || process === null) {
        session.heard(from, [reply])
        continue
      }
      for (const one of this.claims.leading)
        if (one.session === session.key && one.plan.election === reply.election && one.token === reply.epoch)
          this.claims.superseded(one, clock.monotonicMs())
      const task = new ProcessTask(process.incarnation, 'input', 8, () => session.heard(from, [reply]))
      this.scheduler.put(task, this.scheduler.now + chance.between(0, this.plan.timing.heartbeatMs))
    }
  }

  override starts({ place }: Peer): void {
    this.claims.started(place)
  }

  override isDurable({ place }: Peer, written: LogRecord): void {
    this.claims.durable(place, writtenIn<ClassicWrite>(written)?.records ?? [])
  }

  override rose({ clock }: Peer, leadership: Leadership): void {
    this.claims.rose(leadership, clock.monotonicMs())
  }

  /** A waiting candidate in the core does not accept a leader that it cannot reach. */
  protected override counts({ plan }: Leadership): boolean {
    return this.plan.core.includes(plan.process)
  }

  protected override judges(election: string, early: Seen, late: Seen): void {
    const both = late.leaders.filter((one) => early.leaders.includes(one))
    this.claims.ensure(both.length <= 1, 'one-leader', () => {
      return `${both.map(about).join(' and ')} lead, long after the faults and to the end`
    })
    super.judges(election, early, late)
  }
}
