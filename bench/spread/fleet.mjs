// The processes of one run, and the record of which one led which key when.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { now } from '../harness/figures.mjs'
import { until } from '../harness/processes.mjs'

/** Ids are never reused, because the store still knows those of killed processes. */
let processCount = 0

export class Fleet {
  live = []
  planner
  requests = 0
  failures = new Set()
  #spans = new Map()
  #keys
  #options

  constructor(keys, options) {
    this.#keys = keys
    this.#options = options
    for (const key of keys) this.#spans.set(key, [])
  }

  /** Resolves when the new process has joined. */
  async add(options) {
    const id = `r${processCount++}`
    const child = fork(new URL('replica.mjs', import.meta.url), [
      JSON.stringify({ id, ...this.#options, ...options }),
    ])
    const replica = { child, closed: once(child, 'close'), leads: new Map(), hasJoined: false }
    child.on('message', (events) => events.forEach((event) => this.#note(replica, event)))
    child.send(this.#keys)
    this.live.push(replica)
    await until(() => replica.hasJoined, `${id} to join`)
  }

  async end(replica, signal) {
    this.live = this.live.filter((other) => other !== replica)
    const at = now()
    replica.child.kill(signal)
    await replica.closed
    for (const span of replica.leads.values()) span.to = at
  }

  close() {
    return Promise.all(this.live.map((replica) => this.end(replica, 'SIGKILL')))
  }

  loads() {
    return this.live.map(({ leads }) => leads.size)
  }

  isAllLed() {
    return this.loads().reduce((sum, load) => sum + load) === this.#keys.length
  }

  /** Every change of leader since `sinceMs`. A negative gap is an overlap. */
  handovers(sinceMs = 0) {
    const all = [...this.#spans.values()].flatMap((spans) => {
      const sorted = spans.toSorted((a, b) => a.from - b.from)
      return sorted.slice(1).map((next, at) => ({
        at: next.from,
        gapMs: next.from - sorted[at].to,
        tokenGrew: next.token > sorted[at].token,
      }))
    })
    return all.filter(({ at }) => at >= sinceMs)
  }

  #note(replica, { type, at, key, token, message }) {
    if (type === 'start') {
      const span = { from: at, to: Infinity, token: BigInt(token) }
      replica.leads.set(key, span)
      this.#spans.get(key).push(span)
    } else if (type === 'stop') {
      replica.leads.get(key).to = at
      replica.leads.delete(key)
    } else if (type === 'request') this.requests++
    else if (type === 'joined') replica.hasJoined = true
    else if (type === 'planner') this.planner = replica
    else this.failures.add(message)
  }
}
