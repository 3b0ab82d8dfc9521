/**
 * The steps of single participants of the support model. Participants and messages have numbers, and each step is calculated
 * once.
 */
import { holderValidityMs } from '../../src/lease/deadline.ts'
import {
  acknowledged,
  refused,
  reopened,
  sent,
  supportedSince,
} from '../../src/embedded/protocols/support/holder.ts'
import type { SupportMessage } from '../../src/embedded/protocols/support/types.ts'
import { Interner, PairMemo, canonical } from './interner.ts'
import { numberOf, type Kind } from './support-actions.ts'
import {
  cloneHolder,
  holderLater,
  later,
  recorded,
  session,
  shown,
  started,
  stepped,
  type HolderProcess,
  type SupportRules,
  type Times,
  type VoterOutcome,
  type VoterProcess,
} from './support-parts.ts'

export interface VoterStep {
  readonly process: number
  readonly sent: readonly number[]
}

export class SupportSteps {
  readonly voters = new Interner<VoterProcess>(({ voter: { bounds: _, ...voter }, ...rest }) =>
    canonical([voter, rest]),
  )
  readonly holders = new Interner<HolderProcess>()
  readonly messages = new Interner<SupportMessage>()
  readonly #rules: SupportRules
  readonly #times: Times
  readonly #ofVoters = new PairMemo<VoterStep | null>()
  readonly #ofHolders = new PairMemo<number>()
  readonly #flushed = new PairMemo<VoterStep>()
  readonly #valid = new PairMemo<boolean>()
  readonly #withdrawn = new PairMemo<boolean>()

  constructor(rules: SupportRules, times: Times) {
    this.#rules = rules
    this.#times = times
  }

  /** Null: the voter cannot take this step. */
  ofVoter(number: number, kind: Kind, argument: number): VoterStep | null {
    return this.#ofVoters.get(number, numberOf(kind, 0, argument), () => {
      const outcome = this.#voterOutcome(this.voters.value(number), kind, argument)
      if (outcome === null) return null
      return { process: this.voters.number(outcome.process), sent: this.#numbered(outcome.sent) }
    })
  }

  /** Every record of the voter becomes durable. */
  flushed(number: number): VoterStep {
    return this.#flushed.get(number, 0, () => {
      let process = this.voters.value(number)
      const messages: number[] = []
      for (let next = recorded(process); next !== null; next = recorded(process)) {
        process = next.process
        messages.push(...this.#numbered(next.sent))
      }
      return { process: this.voters.number(process), sent: messages }
    })
  }

  #numbered(messages: readonly SupportMessage[]): number[] {
    return messages.map((message) => this.messages.number(message))
  }

  #voterOutcome(process: VoterProcess, kind: Kind, argument: number): VoterOutcome | null {
    const [rules, times] = [this.#rules, this.#times]
    switch (kind) {
      case 'tick':
        return { process: later(process, times), sent: [] }
      case 'deliver': {
        const keepalive = this.messages.value(argument)
        if (keepalive.type !== 'keepalive') return null
        return stepped(process, { type: 'keepalive', from: 'gateway', keepalive }, rules, times)
      }
      case 'ask': {
        const request = { type: 'withdraw-request', session, epoch: argument } as const
        return stepped(process, { type: 'withdraw-request', from: 'arbiter', request }, rules, times)
      }
      case 'record':
        return recorded(process)
      case 'crash': {
        let before: VoterProcess = process
        for (let durable = 0; durable < argument; durable++) {
          const next = recorded(before)
          if (next === null) return null
          before = next.process
        }
        return { process: started(before, rules, times), sent: [] }
      }
      case 'apply': {
        const input =
          argument === 0
            ? ({ type: 'closed', session } as const)
            : ({ type: 'opened', session, epoch: argument, leaseMs: times.leaseMs } as const)
        const outcome = stepped(process, input, rules, times)
        return { ...outcome, process: { ...outcome.process, applied: process.applied + 1 } }
      }
      case 'send':
      case 'hear':
      case 'reopen':
      case 'learn':
      case 'expire':
        return null
      default:
        return kind satisfies never
    }
  }

  ofHolder(number: number, kind: Kind, argument: number): number {
    return this.#ofHolders.get(number, numberOf(kind, 0, argument), () => {
      const before = this.holders.value(number)
      if (kind === 'tick') return this.holders.number(holderLater(before, this.#times))
      const holder = cloneHolder(before.holder)
      const now = shown(before.now, this.#times)
      if (kind === 'send') sent(holder, argument, now)
      if (kind === 'learn') reopened(holder, argument)
      if (kind === 'hear') {
        const message = this.messages.value(argument)
        if (message.type === 'keepalive-refusal') refused(holder, message)
        if (message.type === 'keepalive-ack') {
          if (this.#rules.counts === 'from the answer' && holder.sent.has(message.sequence))
            holder.sent.set(message.sequence, now)
          acknowledged(holder, message)
        }
      }
      return this.holders.number({ ...before, holder })
    })
  }

  /** How long the voters have supported the holder, by its own clock. Null: they do not. */
  supportedMs(holder: number): number | null {
    const { now, holder: process } = this.holders.value(holder)
    const since = supportedSince(process)
    return since === null ? null : shown(now, this.#times) - since
  }

  isValid(holder: number): boolean {
    return this.#valid.get(holder, 0, () => {
      const supportedMs = this.supportedMs(holder)
      return (
        supportedMs !== null && supportedMs < holderValidityMs(this.#times.leaseMs, this.#rules.holderBounds)
      )
    })
  }

  /** The voter has a durable record that it withdrew this epoch. */
  hasWithdrawn(voter: number, epoch: number): boolean {
    return this.#withdrawn.get(voter, epoch, () =>
      this.voters.value(voter).disk.some((withdrawal) => withdrawal.epoch === epoch),
    )
  }
}
