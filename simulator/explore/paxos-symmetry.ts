/**
 * Acceptors are interchangeable. Neither `embedded/protocols/paxos` nor the counting of majorities compares their
 * names, and a proposer uses them only as keys. So two states that differ only in these names have the same future.
 */
import type { Campaign } from '../../src/embedded/protocols/paxos/proposer/state.ts'
import { PairMemo, type Interner } from './interner.ts'
import { channelOf } from './paxos-numbers.ts'
import { acceptors, proposers, type ProposerProcess } from './paxos-parts.ts'
import { orders } from './voter-symmetry.ts'

/** Index i moves to index order[i]. */
type Order = readonly number[]

/** Chooses one of all states of the model that differ only in the names of the acceptors. */
export class AcceptorSymmetry {
  readonly #proposers: Interner<ProposerProcess>
  readonly #renamed = new PairMemo<number>()

  constructor(proposers: Interner<ProposerProcess>) {
    this.#proposers = proposers
  }

  /** Sorts the acceptors by their numbers. If two have the same, the smallest of the possible orders counts. */
  representative(state: Int32Array): Int32Array {
    let least = state
    for (const [index, order] of orders.entries()) {
      if (index === 0 || !isSortedBy(state, order)) continue
      const renamed = this.#renamedBy(state, index, order)
      if (isLess(renamed, least)) least = renamed
    }
    return least
  }

  #renamedBy(state: Int32Array, index: number, order: readonly number[]): Int32Array {
    const next = Int32Array.from(state)
    for (const [from, to] of order.entries()) {
      next[to] = state[from] as number
      for (const which of proposers.keys())
        next[channelOf(to, which)] = state[channelOf(from, which)] as number
    }
    for (const which of proposers.keys()) {
      const place = acceptors.length + which
      next[place] = this.#renamed.get(state[place] as number, index, () =>
        this.#proposers.number(renamedProposer(this.#proposers.value(state[place] as number), order)),
      )
    }
    return next
  }
}

function namedBy(order: Order): (name: string) => string {
  return (name) => acceptors[order[acceptors.indexOf(name)] ?? 0] ?? name
}

function renamedProposer(process: ProposerProcess, order: Order): ProposerProcess {
  const naming = namedBy(order)
  const keys = <Value>(map: ReadonlyMap<string, Value>): Map<string, Value> =>
    new Map([...map].map(([name, value]) => [naming(name), value]))
  const names = (set: ReadonlySet<string>): Set<string> => new Set([...set].map(naming))
  const { proposer } = process
  const { holder } = proposer
  const renamed = new Map<Campaign, Campaign>()
  for (const campaign of proposer.campaigns.values()) {
    const { accepted, blockedBy, round } = campaign
    renamed.set(campaign, {
      ...campaign,
      accepted: keys(accepted),
      blockedBy: names(blockedBy),
      round: round && { ...round, promised: names(round.promised), refused: keys(round.refused) },
    })
  }
  const same = (set: ReadonlySet<Campaign>): Set<Campaign> =>
    new Set([...set].map((campaign) => renamed.get(campaign) ?? campaign))
  return {
    ...process,
    proposer: {
      ...proposer,
      holder: { ...holder, acknowledged: keys(holder.acknowledged) },
      campaigns: new Map([...renamed.values()].map((campaign) => [campaign.instance, campaign])),
      proposing: same(proposer.proposing),
      dirty: same(proposer.dirty),
      acceptors: keys(proposer.acceptors),
    },
  }
}

/** Whether the acceptors are in ascending order after `order` was applied. */
function isSortedBy(state: Int32Array, order: readonly number[]): boolean {
  for (let from = 0; from < order.length; from++)
    for (let other = 0; other < from; other++) {
      const isBefore = (order[from] as number) < (order[other] as number)
      const difference = (state[from] as number) - (state[other] as number)
      if (isBefore ? difference > 0 : difference < 0) return false
    }
  return true
}

function isLess(left: Int32Array, right: Int32Array): boolean {
  for (let place = 0; place < left.length; place++) {
    const difference = (left[place] as number) - (right[place] as number)
    if (difference !== 0) return difference < 0
  }
  return false
}
