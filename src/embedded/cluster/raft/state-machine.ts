/** Applies the committed log to the registry of this peer, and reports the changes to other parts of the peer. */
import type { Entry, LogBase } from '../../protocols/raft/types.ts'
import {
  apply,
  restoreRegistry,
  type Registry,
  type RegistrySnapshot,
} from '../../protocols/registry/registry.ts'
import type { Command, FreedReason, RegistryEvent } from '../../protocols/registry/types.ts'
import type { PeerOptions } from '../peer/peer-options.ts'
import type { VoterRunner } from './voter-runner.ts'

/** Receives the changes to sessions and elections. */
interface RegistryListener {
  applied(event: RegistryEvent): void
  /** All changes up to `index` were reported. */
  appliedThrough?(index: number): void
  /** A snapshot has replaced the whole registry. */
  restored?(index: number): void
}

/** How many elections' last endings are kept for `mandate status`, since the registry forgets empty elections. */
const ENDINGS_MAX = 1000

export class StateMachine {
  readonly registry: Registry
  appliedIndex = 0
  /** When each grant was applied here, by election. */
  readonly heldSince = new Map<string, number>()
  /** Why each election was last freed, as far as this process has seen. Oldest first. */
  readonly endings = new Map<string, FreedReason>()
  readonly listeners: RegistryListener[] = []
  readonly #options: Pick<PeerOptions, 'clock' | 'tap'>
  readonly #voter: VoterRunner

  constructor(registry: Registry, options: Pick<PeerOptions, 'clock' | 'tap'>, voter: VoterRunner) {
    this.registry = registry
    this.#options = options
    this.#voter = voter
  }

  committed(entries: readonly Entry<Command>[]): void {
    const { tap } = this.#options
    tap?.committed(entries)
    for (const { index, data } of entries) {
      const events = data === null ? [] : apply(this.registry, index, data)
      this.appliedIndex = index
      tap?.applied?.(index, events)
      for (const event of events) this.#applied(event)
    }
    for (const listener of this.listeners) listener.appliedThrough?.(this.appliedIndex)
  }

  #applied(event: RegistryEvent): void {
    const voter = this.#voter
    switch (event.type) {
      case 'session-opened':
      case 'session-reopened': {
        const { session, epoch, leaseMs } = event
        voter.step({ type: 'opened', session, epoch, leaseMs })
        break
      }
      case 'session-superseded':
        voter.step({ type: 'superseded', session: event.session })
        break
      case 'session-closed':
        voter.step({ type: 'closed', session: event.session })
        break
      case 'granted':
        this.heldSince.set(event.election, this.#options.clock.monotonicMs())
        break
      case 'freed':
        this.heldSince.delete(event.election)
        this.#ended(event.election, event.reason)
        break
      case 'open-refused':
      case 'batch-applied':
      case 'proclaimed':
        break
      default:
        event satisfies never
    }
    for (const listener of this.listeners) listener.applied(event)
  }

  #ended(election: string, reason: FreedReason): void {
    this.endings.delete(election)
    this.endings.set(election, reason)
    for (const oldest of this.endings.keys()) {
      if (this.endings.size <= ENDINGS_MAX) break
      this.endings.delete(oldest)
    }
  }

  /** A snapshot replaces everything that was applied. */
  restore({ index }: LogBase, state: RegistrySnapshot): void {
    const { clock, tap } = this.#options
    restoreRegistry(this.registry, state)
    tap?.restored?.(index, this.appliedIndex)
    this.appliedIndex = index
    this.heldSince.clear()
    for (const { name, holder } of this.registry.elections.values())
      if (holder !== null) this.heldSince.set(name, clock.monotonicMs())
    this.#voter.restored(this.registry.sessions, index)
    for (const listener of this.listeners) listener.restored?.(index)
  }
}
