import type { Incarnation } from '../world/incarnation.ts'
import { Task, type Phase } from '../time/task-queue.ts'

/** A task of a process, which ends with it. */
export class ProcessTask extends Task {
  declare private readonly act: () => void
  /** The name in the trace. */
  declare private readonly own: number

  constructor(process: Incarnation, phase: Phase, mark: number, act: () => void) {
    super(process, phase)
    this.own = mark
    this.act = act
  }

  override get mark(): number {
    return this.own
  }

  run(): void {
    this.act()
  }
}
