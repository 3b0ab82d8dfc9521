/**
 * The memos that the peers of an embedded cluster keep: for each election a register that a majority reads and writes (Attiya, Bar-Noy
 * and Dolev, "Sharing memory robustly in message-passing systems", 1995). Only leaders write, and their tokens order the versions.
 */
import { setMaxListeners } from 'node:events'
import type { MemoVersion } from '../../cluster/fields.ts'
import { newerOf, type TellStatus } from '../../cluster/memos.ts'
import { MandateError } from '../../errors.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { Cancellable, Memo, MemoChange } from '../backend.ts'
import { SHOWN_MEMO } from '../memo.ts'
import { deferred, settledOrAborted } from '../settled.ts'
import type { ClusterAccess } from './cluster-access.ts'

/** A question may wait for an election among the peers. */
const ANSWER_MS = 4000

type Answers = readonly (MemoVersion | undefined)[]

export class PeerMemos implements Memo {
  readonly #peers: Readonly<Record<string, string>>
  readonly #ask: ClusterAccess<never, never, never>['ask']
  /** By election, the newest version that this process has seen or written. */
  readonly #known = new Map<string, MemoVersion>()
  readonly #closed = new AbortController()

  constructor(peers: Readonly<Record<string, string>>, ask: ClusterAccess<never, never, never>['ask']) {
    this.#peers = peers
    this.#ask = ask
    // One for each question to each peer.
    setMaxListeners(0, this.#closed.signal)
  }

  async read(election: string, { signal }: Cancellable): Promise<string | null> {
    const answers = await settledOrAborted(this.#exchange(election), signal)
    const newest = answers.reduce(newerOf, this.#known.get(election))
    if (newest === undefined) return null
    this.#known.set(election, newest)
    // Another majority has to know what this process acts on.
    if (answers.some((answer) => newerOf(answer, newest) !== answer))
      await settledOrAborted(this.#exchange(election, newest), signal)
    return newest.text
  }

  async write(election: string, { from, to, token }: MemoChange, { signal }: Cancellable): Promise<void> {
    const known = this.#known.get(election)
    if ((known?.text ?? null) !== from || token < (known?.token ?? 0n)) return
    const next = { token, number: (known?.number ?? 0) + 1, text: to }
    this.#known.set(election, next)
    await settledOrAborted(this.#exchange(election, next), signal)
  }

  close(): void {
    this.#closed.abort()
  }

  /** Gives `newest` to all peers, and resolves with what a majority had or has taken. */
  #exchange(election: string, newest?: MemoVersion): Promise<Answers> {
    const { promise, resolve, reject } = deferred<Answers>()
    // Those that this process knows, until a peer tells which of them still vote.
    let voters: readonly string[] = Object.keys(this.#peers)
    const answers = new Map<string, MemoVersion | undefined>()
    const heard = (): number => voters.filter((peer) => answers.has(peer)).length
    const question = {
      ...{ election, timeoutMs: ANSWER_MS, signal: this.#closed.signal },
      memo: newest === undefined ? {} : { newest },
    }
    const asked = Object.keys(this.#peers).map(async (peer) => {
      const answer = await this.#ask(peer, question)
      if (typeof answer === 'string' || !counts(answer)) return
      answers.set(peer, versionIn(answer, election))
      const { quorum, members } = answer.status
      if (quorum && members !== undefined) voters = members.voters
      if (heard() >= majoritySize(voters.length)) resolve([...answers.values()])
    })
    void Promise.allSettled(asked).then(() => {
      const reason = `${heard()} of ${voters.length} peers answer, and ${majoritySize(voters.length)} are needed; a peer does not answer while it cannot write its file 'memos'`
      reject(new MandateError('BACKEND_UNAVAILABLE', reason, {}))
    })
    return promise
  }
}

/** A peer of an earlier version keeps no memo, and neither does one that waits to take part in the cluster. */
function counts({ memo, status }: TellStatus): boolean {
  return memo !== undefined || status.quorum
}

/** Replicas of earlier versions show their memo in the metadata of the leader. */
function versionIn({ memo, status }: TellStatus, election: string): MemoVersion | undefined {
  const leader = status.elections.find(({ name }) => name === election)?.leader
  const text = leader?.metadata[SHOWN_MEMO]
  return newerOf(
    memo?.newest,
    leader && text !== undefined ? { token: leader.token, number: 0, text } : undefined,
  )
}
