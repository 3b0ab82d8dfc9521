/**
 * Counts the answers to one request about a memo.
 *
 * In a discovered cluster the votes move, so each answer names the sets of voters that it counts for, and only answers
 * that agree add up. A voter names the next voters as well from the moment that it begins to copy its memos to them.
 * So a write is either among the copies, or has needed a majority of the next voters too.
 */
import type { StatusResponse } from '../../cluster/wire/memos.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'

export class MemoTally {
  readonly #asked: readonly string[]
  /** The answers by peer id, because two addresses in a wrong list may lead to the same peer. */
  readonly #answers = new Map<string, StatusResponse>()
  /** Initially all peers that were asked, until an answer says which of them still vote. */
  #voters: readonly string[]

  constructor(asked: readonly string[]) {
    this.#asked = this.#voters = asked
  }

  add(answer: StatusResponse): void {
    const { peer, quorum, members } = answer.status
    this.#answers.set(peer, answer)
    if (quorum && members !== undefined) this.#voters = members.voters
  }

  /** The answers that form a quorum, or undefined if there is none yet. */
  get quorum(): readonly StatusResponse[] | undefined {
    const all = [...this.#answers.values()]
    for (const answer of all) {
      const agreeing = all.filter((other) => setsOf(other) === setsOf(answer))
      const hasMajority = (voters: readonly string[]): boolean =>
        agreeing.filter(({ status }) => voters.includes(status.peer)).length >= majoritySize(voters.length)
      if ((answer.memo?.quorums ?? [this.#voters]).every(hasMajority)) return agreeing
    }
    return undefined
  }

  get haveVotesMoved(): boolean {
    const all = [...this.#answers.values()]
    const named = all.flatMap(({ memo }) => memo?.quorums?.flat() ?? [])
    return new Set(all.map(setsOf)).size > 1 || named.some((peer) => !this.#asked.includes(peer))
  }

  get shortfall(): string {
    const { length } = this.#voters
    const heard = this.#voters.filter((peer) => this.#answers.has(peer)).length
    return `${heard} of ${length} peers answer, and ${majoritySize(length)} are needed`
  }
}

const setsOf = ({ memo }: StatusResponse): string => JSON.stringify(memo?.quorums ?? null)
