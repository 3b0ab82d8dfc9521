// Three processes in one election. Each trial ends the leader and replaces it, so every handover runs cold code.
import { Candidate } from '../harness/candidate.mjs'
import { now, sleep } from '../harness/figures.mjs'
import { raftVoters, until } from '../harness/processes.mjs'

/** The longest default lease is that of etcdctl, 60 s. */
const PATIENCE_MS = 70_000
/** The time that a new candidate gets to join the election. Other contests may use it. */
const SETTLE_MS = 400

let contestCount = 0

export class Contest {
  #name = `contest-${contestCount++}`
  #candidates = []
  #voters = []
  #settledAt = 0
  #contender
  #url

  constructor(contender, url) {
    this.#contender = contender
    this.#url = url
  }

  async open() {
    if (this.#contender.store === 'raft') this.#voters = await raftVoters()
    await Promise.all([0, 1, 2].map((seat) => this.#start(seat)))
    await this.#leaderSince(0)
  }

  /**
   * Signals the leader at a random moment within `spreadMs`, or within the contender's polling interval if that is
   * longer. Resolves with the time until another one leads.
   */
  async trial(signal, spreadMs) {
    const { pollMs = 0 } = this.#contender
    await sleep(Math.max(0, this.#settledAt - now()) + Math.random() * Math.max(spreadMs, pollMs))
    const [leader] = this.#candidates.toSorted((a, b) => (b.ledAt ?? 0) - (a.ledAt ?? 0))
    const since = now()
    leader.kill(signal)
    const { ledAt } = await this.#leaderSince(since, leader)
    await until(() => leader.hasExited, 'the old leader to exit')
    await this.#start(this.#candidates.indexOf(leader))
    return ledAt - since
  }

  close() {
    for (const candidate of this.#candidates) candidate.kill('SIGKILL')
  }

  async #start(seat) {
    const { store, command, startMs } = this.#contender
    const candidate = new Candidate(
      command({ store, url: this.#url, name: this.#name, voter: this.#voters[seat] }),
    )
    this.#candidates[seat] = candidate
    if (startMs === undefined)
      await until(() => candidate.isReady || candidate.hasExited, 'a candidate to start', PATIENCE_MS)
    else await sleep(startMs)
    candidate.throwIfExited()
    this.#settledAt = now() + SETTLE_MS
  }

  #leaderSince(since, ended) {
    const others = this.#candidates.filter((candidate) => candidate !== ended)
    const check = () => {
      for (const candidate of others) candidate.throwIfExited()
      return others.find(({ ledAt }) => ledAt > since)
    }
    return until(check, 'a leader', PATIENCE_MS)
  }
}
