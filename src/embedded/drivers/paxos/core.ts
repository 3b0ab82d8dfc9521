/** The acceptor in one peer. */
import {
  electionRows,
  type Core,
  type CoreEffect,
  type CoreInput,
  type CoreStart,
} from '../../cluster/logless/core.ts'
import type { Leaderships } from '../../cluster/wire/generation.ts'
import type { ElectionStatus } from '../../cluster/wire/messages.ts'
import { longestClientLeaseMs } from '../../../lease/timing-rules.ts'
import type { Timing } from '../../../lease/timing.ts'
import {
  createAcceptor,
  stepAcceptor,
  stopAcceptor,
  type Acceptor,
} from '../../protocols/paxos/acceptor/acceptor.ts'
import { expiresAt, isUnsure, queueOf, type Entry } from '../../protocols/paxos/acceptor/state.ts'
import { electionInstance, electionOf } from '../../protocols/paxos/proposer/state.ts'
import type { AcceptorRecord, Instance, PaxosReply, PaxosRequest } from '../../protocols/paxos/types.ts'
import type { Problem } from '../../../errors/kinds.ts'

export class AcceptorCore implements Core<PaxosRequest, PaxosReply, AcceptorRecord> {
  readonly #acceptor: Acceptor
  readonly #tokenBase: bigint
  /**
   * A client that requests a longer lease gets no answer. Otherwise the lease would be persisted, and every restart
   * would wait for it.
   */
  readonly #clientLeaseMs: number

  constructor(
    timing: Timing,
    tokenBase: bigint,
    { self, incarnation, tokenFloor, startedAt, records }: CoreStart<AcceptorRecord>,
  ) {
    this.#tokenBase = tokenBase
    this.#clientLeaseMs = longestClientLeaseMs(timing)
    this.#acceptor = createAcceptor({
      self,
      incarnation,
      bounds: timing,
      heartbeatMs: timing.heartbeatMs,
      leaseMs: timing.leaseMs,
      startedAt,
      recovered: records.at(-1) ?? { ceiling: tokenFloor, longestLeaseMs: 0 },
    })
  }

  step(input: CoreInput<PaxosRequest>, now: number): readonly CoreEffect<PaxosReply, AcceptorRecord>[] {
    if (input.type === 'request' && input.from.host === null && leaseOf(input.request) > this.#clientLeaseMs)
      return []
    return stepAcceptor(this.#acceptor, input, now)
  }

  stop(now: number): AcceptorRecord | null {
    return stopAcceptor(this.#acceptor, now)
  }

  problem(now: number): Problem | undefined {
    if (!isUnsure(this.#acceptor, now)) return undefined
    const seconds = Math.ceil(this.#acceptor.recovered.longestLeaseMs / 1000)
    const reason = `it was not stopped cleanly, and votes again ${seconds} s after its start, when the longest lease that was in use has expired. Restarting it again resets that wait`
    return { kind: 'unclean-restart', reason }
  }

  leaderships(): Leaderships {
    const { records, recovered } = this.#acceptor
    const { ceiling } = records.at(-1) ?? recovered
    // Include leases that have expired here. A peer that lost its data may have supported one of them while this one
    // was cut off.
    const longestLeaseMs = records.reduce(
      (longest, record) => Math.max(longest, record.longestLeaseMs),
      recovered.longestLeaseMs,
    )
    return { highestToken: ceiling, longestLeaseMs }
  }

  elections(election: string | null, now: number): readonly ElectionStatus[] {
    const { entries } = this.#acceptor
    if (election === null)
      return electionRows(entries, ([instance, entry]) =>
        isUnused(entry) ? null : this.#row(instance, entry, now),
      )
    const instance = electionInstance(election)
    const entry = entries.get(instance)
    // An unused election that is asked for by name still gets a row, to show its last reason.
    return electionRows(entry === undefined ? [] : [entry], (known) =>
      isUnused(known) && known.lastEnding === null ? null : this.#row(instance, known, now),
    )
  }

  #row(instance: Instance, entry: Entry, now: number): ElectionStatus | null {
    const name = electionOf(instance)
    const { accepted } = entry
    const queue = queueOf(entry)
    if (name === null) return null
    const session = accepted === null ? undefined : this.#acceptor.sessions.get(accepted.session)
    return {
      name,
      exclusivity: accepted?.exclusivity ?? queue[0]?.exclusivity ?? 'time',
      leader:
        accepted === null
          ? null
          : {
              id: accepted.id,
              token: this.#tokenBase + BigInt(accepted.token),
              metadata: accepted.metadata,
            },
      heldMs: accepted === null ? null : Math.max(0, now - accepted.since),
      expiresInMs: session === undefined ? null : Math.max(0, expiresAt(this.#acceptor, session) - now),
      waiting: queue.map(({ id, priority }) => ({ id, priority })),
      lastReason: entry.lastEnding,
    }
  }
}

/** Whether no session owns the instance or waits for it. */
function isUnused(entry: Entry): boolean {
  return entry.accepted === null && queueOf(entry).length === 0
}

function leaseOf(request: PaxosRequest): number {
  if (request.type === 'propose') return request.owner.leaseMs
  return 'leaseMs' in request ? request.leaseMs : 0
}
