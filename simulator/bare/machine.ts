/** The machine of a peer. Its clock and its disk stay, while processes come and go. */
import type { CorePeerPlan } from '../core/core-plan.ts'
import type { Packet, Receiver } from '../core/core-network.ts'
import { Incarnation } from '../world/incarnation.ts'
import { MachineClock } from '../time/machine-clock.ts'
import { dueAt } from '../time/process-clock.ts'
import { Stream } from '../plan/random-streams.ts'
import { BareDisk } from './disk.ts'
import { BareProcess } from './process.ts'
import type { Machine, BareEnv, Words } from './environment.ts'

export class BareMachine<W extends Words> implements Machine<W>, Receiver<W['toPeer']> {
  readonly id: string
  readonly place: number
  readonly clock: MachineClock
  readonly chance: Stream
  readonly disk: BareDisk
  process: BareProcess<W> | null = null
  run = 0
  readonly #world: BareEnv<W>

  constructor(world: BareEnv<W>, place: number, plan: CorePeerPlan) {
    const { scheduler } = world
    this.#world = world
    this.id = plan.name
    this.place = place
    this.chance = new Stream(`${world.plan.seed} ${world.name} ${plan.name}`)
    const shown = { monotonicMs: plan.clockOffsetMs, wallMs: plan.clockOffsetMs, bootMs: plan.clockOffsetMs }
    const clock = { ...shown, rate: plan.clockRate, tickMs: plan.clockTickMs }
    this.clock = new MachineClock(clock, () => scheduler.now)
    const durable = world.isDurable.bind(world, this)
    this.disk = new BareDisk({ scheduler, chance: this.chance, writeMs: plan.writeMs, durable })
  }

  start(): boolean {
    if (this.process !== null) return false
    this.run += 1
    this.#world.log?.(this.id, `starts, run ${this.run}`)
    this.#world.starts(this)
    const mark = 10 * this.run + this.place + 1
    this.process = new BareProcess(
      this.#world,
      this,
      new Incarnation(this.#world.scheduler, this.id, this.run, mark),
    )
    return true
  }

  crash(): boolean {
    const { process } = this
    if (process === null) return false
    const last = this.#stopsInOrder(process) ? (process.engine.lastRecord?.() ?? null) : null
    this.process = null
    process.incarnation.die()
    process.halt()
    if (last === null) this.disk.crash()
    else this.disk.close(last)
    this.#world.crashed(this)
    this.#world.log?.(this.id, 'crashes')
    return true
  }

  setClockRate(rate: number): void {
    this.clock.setRate(rate)
    if (this.process !== null) this.#world.scheduler.reschedule(this.process.incarnation, dueAt)
  }

  /** Restarts the peer, as an operator who restarts one peer after the other. */
  #stopsInOrder({ incarnation }: BareProcess<W>): boolean {
    return !incarnation.frozen && this.chance.chance(0.3)
  }

  arrives(packet: Packet<W['toPeer']>): boolean {
    const { process } = this
    if (process === null) return false
    if (!process.incarnation.frozen) return true
    process.incarnation.defer(packet)
    return false
  }

  receive({ from, letters }: Packet<W['toPeer']>): void {
    this.process?.receive(from.place, from.run, letters)
  }
}
