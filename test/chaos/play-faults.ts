/**
 * Plays the same faults against every store. A leader and a successor are processes of their own behind proxies of
 * their own, and the servers have faults as well. In every case, no two of them may have a valid leadership at once,
 * tokens must grow, and in the end there must be a leader.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, describe, expect, it, vi } from 'vitest'
import type { Exclusivity } from '../../src/contract/backend.ts'
import { eventually } from '../integration/loopback.ts'
import { FaultProxy } from '../servers/proxy.ts'
import { CandidateProcess, monotonicMs, type BackendChoice } from './candidate-process.ts'
import { judge, type Verdict } from './oracle.ts'

export interface FaultServers {
  /** `host:port` of each. */
  readonly addresses: readonly string[]
  /** The options with which a candidate reaches the servers at these addresses. */
  backend(addresses: readonly string[]): BackendChoice
  /** Ends the session of the leader, as an operator does. */
  revokeSession(election: string): Promise<unknown>
  /** Deletes the key of the leader, as an operator does. */
  deleteKey(election: string): Promise<unknown>
  /** The server that leads the others, or the only one. */
  leader(): Promise<HurtServer>
  close(): Promise<void>
}

interface HurtServer {
  kill(): Promise<void>
  /** Starts the server again with its stored data. */
  restart(): Promise<void>
  stop(): void
  cont(): void
}

export interface FaultSuite {
  readonly name: string
  /** The longest time for which the store keeps an election for a silent leader. */
  readonly expiryMs: number
  /**
   * The effect of deleting the leader's key. If it frees no election, the leader writes the key again. @default 'frees'
   */
  readonly deletion?: 'frees' | 'frees nobody'
  /**
   * The possible leaders after an operator ended the leader's session. If candidates race, the old leader may win
   * again. @default 'successor'
   */
  readonly revocation?: 'successor' | 'either'
  /** In token mode two leaderships may be valid until the lease of the first one is over. @default 'time' */
  readonly exclusivity?: Exclusivity
  /** All cases use the same servers. Then faults of the servers wait until the other cases have ended. @default false */
  readonly sharesServers?: boolean
  start(): Promise<FaultServers>
}

class Stage {
  readonly servers: FaultServers
  readonly expiryMs: number
  readonly deletionFrees: boolean
  readonly revokedMayWin: boolean
  readonly exclusivity: Exclusivity
  readonly election = 'faults'
  readonly #all: CandidateProcess[] = []
  readonly #proxies = new Map<CandidateProcess, readonly FaultProxy[]>()

  constructor(
    servers: FaultServers,
    { expiryMs, deletion = 'frees', revocation, exclusivity = 'time' }: FaultSuite,
  ) {
    this.servers = servers
    this.expiryMs = expiryMs
    this.deletionFrees = deletion === 'frees'
    this.revokedMayWin = revocation === 'either'
    this.exclusivity = exclusivity
  }

  async candidate(
    id: string,
    hurt: (proxy: FaultProxy) => void = () => undefined,
  ): Promise<CandidateProcess> {
    const proxies = await FaultProxy.toAll(this.servers.addresses)
    for (const proxy of proxies) hurt(proxy)
    const backend = this.servers.backend(proxies.map(({ address }) => address))
    const { election, exclusivity } = this
    const candidate = new CandidateProcess({ id, backend, election, exclusivity })
    this.#all.push(candidate)
    this.#proxies.set(candidate, proxies)
    return candidate
  }

  proxies(candidate: CandidateProcess): readonly FaultProxy[] {
    return this.#proxies.get(candidate) ?? []
  }

  async heal(candidate: CandidateProcess): Promise<void> {
    await Promise.all(this.proxies(candidate).map((proxy) => proxy.heal()))
  }

  judge(): Verdict {
    return judge(this.#all)
  }

  /** Waits until there is a leader that keeps leading for a while. */
  async settles(): Promise<void> {
    await eventually(
      'somebody to lead',
      () => (this.#all.some(({ leads }) => leads !== undefined) ? true : undefined),
      { withinMs: 3 * this.expiryMs + 20_000 },
    )
  }

  async close(): Promise<void> {
    for (const candidate of this.#all) candidate.kill('SIGKILL')
    await Promise.all(this.#all.map(({ ended }) => ended))
    await Promise.all([...this.#proxies.values()].flat().map((proxy) => proxy.close()))
    await this.servers.close()
  }
}

interface FaultCase {
  readonly claim: string
  /** The fault concerns the servers, so other cases must not use them meanwhile. */
  readonly ofServers?: true
  /** An operator ends the leadership. Two leaderships may be valid until the leader's watch reports it. */
  readonly byOperator?: true
  /** Returns the instant of the fault and, if the successor must have led, when it did. */
  run(stage: Stage): Promise<{ readonly faultAt: number; readonly ledAt?: number }>
}

/** `other` resigns until `wanted` leads. If the machine stood still for most of a lease, either may have won. */
async function makeLeader(wanted: CandidateProcess, other: CandidateProcess): Promise<void> {
  const check = (): unknown => {
    if (other.leads !== undefined) other.resign()
    return wanted.leads
  }
  await eventually(`${wanted.id} to lead`, check, { everyMs: 200 })
}

/** a leads, b waits. */
async function pair(stage: Stage): Promise<readonly [CandidateProcess, CandidateProcess]> {
  const a = await stage.candidate('a')
  const beganAt = monotonicMs()
  await a.leadership()
  const tookMs = monotonicMs() - beganAt
  const b = await stage.candidate('b')
  await eventually('b to start', () => b.told('ready')[0])
  // On a busy machine b may need as long as a did.
  await pause(500 + tookMs)
  await makeLeader(a, b)
  return [a, b]
}

/** Plays a fault on the leader, and waits for its successor. */
function takeover(
  hurt: (stage: Stage, a: CandidateProcess) => unknown,
  after?: (stage: Stage, a: CandidateProcess) => unknown,
) {
  return async (stage: Stage) => {
    const [a, b] = await pair(stage)
    const faultAt = monotonicMs()
    await hurt(stage, a)
    const led = await b.leadership(faultAt, 3 * stage.expiryMs + 20_000)
    await after?.(stage, a)
    return { faultAt, ledAt: led.at }
  }
}

/** A fault after which either of them may lead. */
function either(hurt: (stage: Stage, a: CandidateProcess, b: CandidateProcess) => unknown) {
  return async (stage: Stage) => {
    const [a, b] = await pair(stage)
    const faultAt = monotonicMs()
    await hurt(stage, a, b)
    return { faultAt }
  }
}

/** Long enough to detect an error of a leader that came back. */
const afterwards = async (stage: Stage, a: CandidateProcess): Promise<void> => {
  a.cont()
  await stage.heal(a)
  await pause(stage.expiryMs / 2)
}

/** An operator has ended the leadership. */
async function ended(stage: Stage, hurt: (stage: Stage) => Promise<unknown>) {
  if (!stage.revokedMayWin) return takeover(hurt, afterwards)(stage)
  const fault = await either(hurt)(stage)
  await eventually('the next leadership', () => stage.judge().leaderships > 1 || undefined)
  // The former leader is notified after the successor has won.
  await pause(stage.expiryMs / 2)
  return fault
}

const cases: readonly FaultCase[] = [
  { claim: 'the leader is killed', run: takeover((_, a) => a.kill('SIGKILL')) },
  {
    claim: 'the leader is stopped past its lease, and goes on',
    run: takeover((_, a) => a.stop(), afterwards),
  },
  {
    claim: 'the event loop of the leader is blocked past its lease',
    run: takeover(({ expiryMs }, a) => a.block(2 * expiryMs), afterwards),
  },
  {
    claim: 'nothing passes between the leader and the servers',
    run: takeover((stage, a) => stage.proxies(a).forEach((proxy) => proxy.blackHole()), afterwards),
  },
  {
    claim: 'what the leader sends arrives, and no answer comes back',
    run: takeover(
      (stage, a) => stage.proxies(a).forEach((proxy) => proxy.blackHole('down')),
      async (stage, a) => {
        await Promise.all(stage.proxies(a).map((proxy) => proxy.heal({ held: 'drop' })))
        await afterwards(stage, a)
      },
    ),
  },
  {
    claim: 'the connections of both are reset again and again',
    run: either(async (stage, a, b) => {
      for (let turn = 0; turn < 8; turn++) {
        for (const proxy of [...stage.proxies(a), ...stage.proxies(b)]) proxy.reset()
        await pause(stage.expiryMs / 5)
      }
    }),
  },
  {
    claim: 'answers to the leader are cut in the middle of a frame',
    run: either(async (stage, a) => {
      for (let bytes = 1; bytes < 40; bytes += 6) {
        for (const proxy of stage.proxies(a)) proxy.cutAfter(bytes)
        await pause(stage.expiryMs / 5)
      }
    }),
  },
  {
    claim: 'the network of the leader is slow',
    run: either(async (stage, a) => {
      for (const proxy of stage.proxies(a)) proxy.delay(stage.expiryMs / 6)
      await pause(2 * stage.expiryMs)
      await stage.heal(a)
    }),
  },
  {
    claim: 'the reply to a campaign is lost after it took effect',
    run: async (stage) => {
      const a = await stage.candidate('a')
      await a.leadership()
      const b = await stage.candidate('b', (proxy) =>
        proxy.loseReply((piece) => piece.includes(stage.election)),
      )
      await eventually('the loss of a reply', () =>
        stage.proxies(b).some(({ armed }) => !armed) ? true : undefined,
      )
      await pause(stage.expiryMs / 2)
      await makeLeader(a, b)
      const faultAt = monotonicMs()
      // Where candidates race, a may win again.
      await makeLeader(b, a)
      const led = await b.leadership(faultAt)
      return { faultAt, ledAt: led.at }
    },
  },
  {
    claim: 'the leader of the servers is killed',
    ofServers: true,
    run: either(async (stage) => {
      const server = await stage.servers.leader()
      await server.kill()
      await pause(2 * stage.expiryMs)
      await server.restart()
    }),
  },
  {
    claim: 'the leader of the servers is paused, and goes on',
    ofServers: true,
    run: either(async (stage) => {
      const server = await stage.servers.leader()
      server.stop()
      await pause(2 * stage.expiryMs)
      server.cont()
      await pause(stage.expiryMs)
    }),
  },
  {
    claim: 'an operator ends the session of the leader',
    byOperator: true,
    run: async (stage) => {
      return ended(stage, ({ servers }) => servers.revokeSession(stage.election))
    },
  },
  {
    claim: 'an operator deletes the key of the leader',
    byOperator: true,
    run: async (stage) => {
      const hurt = ({ servers }: Stage): Promise<unknown> => servers.deleteKey(stage.election)
      if (stage.deletionFrees) return ended(stage, hurt)
      const fault = await either(hurt)(stage)
      const { leaderships } = stage.judge()
      await pause(2 * stage.expiryMs)
      expect(stage.judge().leaderships, 'leaderships').toBe(leaderships)
      return fault
    },
  },
]

interface Row extends Verdict {
  readonly claim: string
  readonly takeoverMs: number | null
}

/** Registers all faults. The measured times are printed at the end. */
export function playFaults(suite: FaultSuite): void {
  const rows: Row[] = []
  // Each case has two processes.
  vi.setConfig({ maxConcurrency: 3, testTimeout: 180_000, hookTimeout: 60_000 })
  const promise = suite.exclusivity === 'token' ? 'tokens grow' : 'no two leaderships are valid at once'
  const play = (chosen: readonly FaultCase[]) => (): void => {
    for (const { claim, byOperator, run } of chosen) {
      it(`when ${claim}`, async () => {
        const stage = new Stage(await suite.start(), suite)
        try {
          const { faultAt, ledAt } = await run(stage)
          await stage.settles()
          const verdict = stage.judge()
          rows.push({ claim, ...verdict, takeoverMs: ledAt === undefined ? null : ledAt - faultAt })
          expect(verdict.tokenRegressions).toBe(0)
          expect(verdict.leaderships).toBeGreaterThan(0)
          if (suite.exclusivity === 'token') return
          expect(verdict.overlapMs).toBe(0)
          // The limit is the time in which the store reports the change, not a lease. If there was no operator, no loss
          // may count as caused by one.
          if (byOperator) expect(verdict.operatorOverlapMs).toBeLessThan(suite.expiryMs)
          else expect(verdict.operatorOverlapMs).toBe(0)
        } finally {
          await stage.close()
        }
      })
    }
  }
  const alone = cases.filter(({ ofServers }) => suite.sharesServers === true && ofServers === true)
  const together = cases.filter((each) => !alone.includes(each))
  describe.concurrent(`${suite.name}: ${promise}`, play(together))
  describe.runIf(alone.length > 0)(`${suite.name}, whose servers fail: ${promise}`, play(alone))
  afterAll(() => {
    const head = `${suite.name}: overlap ms, of these by operators, takeover ms`
    const lines = rows.map(({ claim, overlapMs, operatorOverlapMs, takeoverMs }) => {
      const numbers = [overlapMs + operatorOverlapMs, operatorOverlapMs, takeoverMs]
      const shown = numbers.map((ms) => (ms === null ? '-' : ms.toFixed(ms < 10 ? 1 : 0)).padStart(8))
      return `${shown.join('')}  ${claim}`
    })
    console.log([head, ...lines].join('\n'))
  })
}
