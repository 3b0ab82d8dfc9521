/** A store, and replicas of `replica.ts` on it, each of which may run another release. */
import { fork, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { freePorts } from '../../src/cli/commands/demo/free-ports.ts'
import { peerIds, type PeerId } from '../cli/cluster.ts'
import { Stage } from '../cli/processes.ts'
import { PostgresServer } from '../servers/postgres.ts'
import { RedisServer } from '../servers/redis.ts'
import { checkout, has, type Build } from './releases.ts'
import type { Call, Claim, Commands, Report, Settings } from './replica.ts'

export const leaseMs = 3000
export const SLOWLY = { timeout: 60_000 }
export const YEARLY = '0 3 1 1 *'
export const KEYS = ['acme', 'Zürich', '🦊', '42', ...Array.from({ length: 8 }, (_, n) => `shard-${n}`)]

const SERVERS = { postgres: PostgresServer, redis: RedisServer }
export type Store = keyof typeof SERVERS | 'raft'

export const storesOf = (version: string): Store[] =>
  has(version, 'databases') ? ['postgres', 'redis', 'raft'] : ['raft']

export class Replica {
  readonly id: string
  readonly peer: PeerId
  readonly #process: ChildProcess
  readonly #ended: Promise<unknown[]>
  readonly #reports: Report[] = []
  readonly #calls = new Map<number, (answer: Extract<Report, { type: 'answer' }>) => void>()

  constructor(peer: PeerId, settings: Settings) {
    this.id = settings.id
    this.peer = peer
    const program = join(checkout.folder, 'dist/test/upgrade/replica.js')
    this.#process = fork(program, [JSON.stringify(settings)], { execArgv: [], serialization: 'advanced' })
    this.#ended = once(this.#process, 'exit')
    this.#process.on('message', (report: Report) => {
      if (report.type === 'answer') this.#calls.get(report.call)?.(report)
      else this.#reports.push(report)
    })
  }

  /** Runs a command in the replica's process. */
  call<Name extends keyof Commands>(name: Name, ...args: Parameters<Commands[Name]>) {
    return new Promise<Awaited<ReturnType<Commands[Name]>>>((resolve, reject) => {
      const call = this.#calls.size
      const fail = (why: string): void =>
        reject(new Error(`${name} ${JSON.stringify(args)} on ${this.id}: ${why}`))
      this.#calls.set(call, ({ value, error }) =>
        error === undefined ? resolve(value as never) : fail(error),
      )
      void this.#ended.then(() => fail('the process has ended'))
      this.#process.send({ call, name, args } satisfies Call, () => undefined)
    })
  }

  reports<Type extends Report['type']>(type: Type): Extract<Report, { type: Type }>[] {
    return this.#reports.filter((report): report is Extract<Report, { type: Type }> => report.type === type)
  }

  /** What the replica led when it last reported. */
  get claims(): readonly Claim[] {
    return this.reports('claims').at(-1)?.claims ?? []
  }

  /** Resolves with the exit code, or with the signal if that has ended the process. */
  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<unknown> {
    this.#process.kill(signal)
    const [code, endedBy] = await this.#ended
    return endedBy ?? code
  }
}

export class Deployment {
  /** Includes those that have ended. */
  readonly replicas: Replica[] = []
  readonly #stage = new Stage()
  readonly #store: Store
  readonly #server: PostgresServer | RedisServer | undefined
  readonly #peers: Readonly<Record<string, string>>

  private constructor(
    store: Store,
    server: PostgresServer | RedisServer | undefined,
    ports: readonly number[],
  ) {
    this.#store = store
    this.#server = server
    this.#peers = Object.fromEntries(peerIds.map((id, index) => [id, `127.0.0.1:${ports[index]}`]))
  }

  static async on(store: Store): Promise<Deployment> {
    if (store === 'raft') return new Deployment(store, undefined, await freePorts(peerIds.length))
    return new Deployment(store, await SERVERS[store].start(), [])
  }

  dataDirOf(peer: PeerId): string {
    return join(this.#stage.folder, peer)
  }

  /** On Raft the replica is that peer, with the data directory of its predecessor. */
  start({ name, folder }: Build, peer: PeerId): Replica {
    const options = this.#server
      ? { database: this.#server.url, leaseMs }
      : { self: peer, peers: this.#peers, dataDir: this.dataDirOf(peer), timing: { leaseMs } }
    const id = `${peer}${this.replicas.length}-${name}`
    const replica = new Replica(peer, { id, folder, store: this.#store, options })
    this.replicas.push(replica)
    return replica
  }

  /** Runs the CLI of a release on the store. */
  mandate({ folder }: Build, ...args: string[]) {
    const peers = Object.entries(this.#peers).map((peer) => peer.join('@'))
    this.#stage.program = join(folder, 'bin/mandate.js')
    return this.#stage.finish(args, { MANDATE_BACKEND: this.#server?.url ?? `raft://${peers.join(',')}` })
  }

  /** The messages of all replicas about data that they could not read. */
  get damage(): string[] {
    const failures = this.replicas.flatMap((replica) => replica.reports('failure'))
    return failures.filter(({ code }) => code === 'DATA_CORRUPT').map(({ message }) => message)
  }

  async close(): Promise<void> {
    await Promise.all(this.replicas.map((replica) => replica.stop('SIGKILL')))
    await this.#stage.close()
    await this.#server?.close()
  }
}
