/**
 * Voters are interchangeable. Neither `embedded/protocols/support` nor the counting of majorities compares their names,
 * which are only used as keys. So states that differ only in these names have the same future, and one of them is
 * enough.
 */
import type { Holder } from '../../src/embedded/protocols/support/holder.ts'
import type { SupportMessage } from '../../src/embedded/protocols/support/types.ts'
import { PairMemo } from './interner.ts'
import type { MessageSets } from './message-set.ts'
import { HOLDER, NETWORK, voters, type HolderProcess, type VoterProcess } from './support-parts.ts'
import type { SupportSteps } from './support-steps.ts'

/** For three voters: index i moves to index order[i]. */
export const orders: readonly (readonly number[])[] = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
]

type Naming = (name: string) => string

/** Chooses one of all states of the support model that differ only in the names of the voters. */
export class VoterSymmetry {
  readonly #steps: SupportSteps
  readonly #network: MessageSets
  readonly #voters = new PairMemo<number>()
  readonly #holders = new PairMemo<number>()
  readonly #messages = new PairMemo<number>()
  readonly #networks = new PairMemo<number>()

  constructor(steps: SupportSteps, network: MessageSets) {
    this.#steps = steps
    this.#network = network
  }

  representative(state: readonly number[]): readonly number[] {
    const nameless = voters.map((_, place) => this.#renamedVoter(state[place] as number, 0))
    let best: readonly number[] | null = null
    for (const [number, order] of orders.entries()) {
      const kinds = [0, 0, 0]
      for (const [from, to] of order.entries()) kinds[to] = nameless[from] as number
      if ((kinds[0] as number) > (kinds[1] as number) || (kinds[1] as number) > (kinds[2] as number)) continue
      const renamed = number === 0 ? state : this.#renamed(state, number)
      if (best === null || isBefore(renamed, best)) best = renamed
    }
    return best ?? state
  }

  #renamed(state: readonly number[], number: number): number[] {
    const { holders, messages } = this.#steps
    const order = orders[number] ?? []
    const naming: Naming = (name) => voters[order[voters.indexOf(name)] ?? 0] ?? name
    const next = [...state]
    for (const [from, to] of order.entries()) next[to] = this.#renamedVoter(state[from] as number, to)
    const holder = state[HOLDER] as number
    next[HOLDER] = this.#holders.get(holder, number, () =>
      holders.number(renamedHolder(holders.value(holder), naming)),
    )
    const network = state[NETWORK] as number
    next[NETWORK] = this.#networks.get(network, number, () =>
      this.#network.map(network, (message) =>
        this.#messages.get(message, number, () =>
          messages.number(renamedMessage(messages.value(message), naming)),
        ),
      ),
    )
    return next
  }

  #renamedVoter(process: number, place: number): number {
    return this.#voters.get(process, place, () =>
      this.#steps.voters.number(renamedVoter(this.#steps.voters.value(process), voters[place] ?? '')),
    )
  }
}

function isBefore(left: readonly number[], right: readonly number[]): boolean {
  for (const [place, value] of left.entries()) {
    const other = right[place] as number
    if (value !== other) return value < other
  }
  return false
}

function renamedVoter(process: VoterProcess, name: string): VoterProcess {
  const own: Naming = (one) => (one === process.name ? name : one)
  return {
    ...process,
    name,
    voter: { ...process.voter, self: name },
    gated: process.gated.map((one) => ({ ...one, message: renamedMessage(one.message, own) })),
  }
}

function renamedHolder(process: HolderProcess, naming: Naming): HolderProcess {
  const { holder } = process
  const renamed = <Value>(map: ReadonlyMap<string, Value>): Map<string, Value> =>
    new Map([...map].map(([voter, value]) => [naming(voter), value]))
  const copy: Holder<number> = {
    ...holder,
    acknowledged: renamed(holder.acknowledged),
    refusals: renamed(holder.refusals),
  }
  return { ...process, holder: copy }
}

function renamedMessage(message: SupportMessage, naming: Naming): SupportMessage {
  return 'voter' in message ? { ...message, voter: naming(message.voter) } : message
}
