/** The faults of a disk, and what becomes of the process that uses it. */
import type { Disk } from './disk.ts'
import type { Snapshot } from './disk-image.ts'
import type { Reported } from '../history/judge.ts'
import type { Scheduler } from '../time/scheduler.ts'

/** The machine with the disk. */
export interface DiskOwner {
  readonly hasPower: boolean
  /** The folder was refused, so the process stays off. */
  readonly ruined: boolean
  /** Counts and reports a fault. */
  did(fault: string): void
  tell(reported: Reported): void
  crash(fault: string, backAfterMs: number | null): void
  startAfter(ms: number): void
}

export class DiskFaults {
  readonly #disk: Disk
  readonly #scheduler: Scheduler
  readonly #owner: DiskOwner
  /** The copy that will replace the folder. */
  #snapshot: Snapshot | null = null

  constructor(disk: Disk, scheduler: Scheduler, owner: DiskOwner) {
    this.#disk = disk
    this.#scheduler = scheduler
    this.#owner = owner
  }

  hang(forMs: number): void {
    this.#disk.hold()
    this.#scheduler.after(forMs, () => this.#disk.release())
  }

  slow(factor: number, forMs: number): void {
    this.#owner.did('slow disk')
    this.#disk.slow(factor)
    this.#scheduler.after(forMs, () => this.#disk.release())
  }

  flipBit(): void {
    if (this.#owner.ruined) return
    this.#disk.flip()
    this.#owner.tell({ type: 'fault', fault: 'bit flipped' })
    this.#owner.crash('crash', 500)
  }

  lose(): void {
    if (this.#owner.ruined || !this.#owner.hasPower) return
    this.#owner.crash('crash', null)
    this.#owner.did('disk lost')
    this.#disk.lose()
    this.#owner.startAfter(200)
  }

  copy(): void {
    this.#snapshot = this.#disk.copy()
  }

  /**
   * Restores an older folder only if all other peers can notice it: they have accepted a later start than the copy has.
   * From then on it is started as often as any other.
   */
  restore(knownToAll: number): void {
    const snapshot = this.#snapshot
    if (snapshot === null || snapshot.incarnation + 1 > knownToAll || this.#owner.ruined) return
    this.#owner.crash('crash', null)
    this.#owner.did('older folder restored')
    this.#disk.restore(snapshot)
    this.#owner.startAfter(200)
  }
}
