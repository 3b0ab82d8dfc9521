// One leader, one standby and one fault. Each has a proxy of its own, so that both are equally far from the server.
import { Candidate, nodeCandidate } from '../harness/candidate.mjs'
import { now, sleep } from '../harness/figures.mjs'
import { duration, leaseWait } from '../harness/page.mjs'
import { until } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { stores } from '../servers/stores.mjs'

const TAKEOVER_WITHIN_MS = 15_000
const CLAIM_EVERY_MS = 10
/** A leader is still at work if its last claim is no older than this. */
const RECENT_MS = 1000

/**
 * `inject` resolves with the instant of the fault, and `end` undoes it once a successor leads. Only an expired lease
 * reveals a fault that `isSilent`.
 */
export const faults = {
  paused: {
    isSilent: true,
    inject: ({ leader }) => (leader.kill('SIGSTOP'), now()),
    end: ({ leader }) => leader.kill('SIGCONT'),
  },
  'cut off': {
    isSilent: true,
    inject: ({ proxy }) => ((proxy.isCut = true), now()),
  },
  'connection closed': {
    appliesTo: (server) => server.disconnect !== undefined,
    inject: ({ server, proxy }) => server.disconnect(proxy.clientPorts()),
  },
}

let trialCount = 0

export class Trial {
  #name = `trial-${trialCount++}`
  #contender
  #fault
  #proxy
  #leader
  #standby

  constructor(contender, fault) {
    this.#contender = contender
    this.#fault = faults[fault]
  }

  async open() {
    this.#proxy = await startProxy(this.#contender.server)
    this.#leader = this.#start(this.#proxy)
    await until(() => (this.#leader.throwIfExited(), this.#leader.ledAt), 'a leader', 60_000)
    this.#standby = this.#start(await startProxy(this.#contender.server))
    await until(() => (this.#standby.throwIfExited(), this.#standby.isReady), 'a standby', 60_000)
  }

  /** Resolves with the text of a cell. After a takeover, the old leader is watched for `watchMs`. */
  async run(watchMs) {
    const [leader, standby] = [this.#leader, this.#standby]
    const { server, leaseMs } = this.#contender
    if (standby.ledAt !== undefined) throw new Error('the standby took over before the fault')
    const since = await this.#fault.inject({ leader, server, proxy: this.#proxy })
    const successor = () => [standby, leader].find(({ ledAt }) => ledAt > since)
    const next = await until(successor, 'a successor', TAKEOVER_WITHIN_MS).catch(() => undefined)
    standby.throwIfExited()
    if (next === undefined) {
      const isWorking = !this.#proxy.isCut && now() - leader.claims.at(-1) < RECENT_MS
      return isWorking ? 'keeps working' : `no successor in ${TAKEOVER_WITHIN_MS / 1000} s`
    }
    const gapMs = next.ledAt - since
    const takeover = (this.#fault.isSilent ? leaseWait(gapMs, leaseMs) : undefined) ?? duration(gapMs)
    if (next === leader) return `${takeover}, same process`
    const bothRunAt = this.#fault.end === undefined ? standby.ledAt : now()
    this.#fault.end?.({ leader })
    await sleep(watchMs)
    const overlapMs = leader.claims.at(-1) - bothRunAt
    if (overlapMs <= 0) return takeover
    return `${takeover}, **overlap ${overlapMs > 0.95 * watchMs ? `over ${watchMs / 1000} s` : duration(overlapMs)}**`
  }

  close() {
    this.#leader?.kill('SIGKILL')
    this.#standby?.kill('SIGKILL')
  }

  #start({ url }) {
    const { library, store, exclusivity } = this.#contender
    const options = stores[store].options(url)
    const settings = { library, store, exclusivity, url, options, claimEveryMs: CLAIM_EVERY_MS }
    return new Candidate(nodeCandidate({ ...settings, name: this.#name }))
  }
}
