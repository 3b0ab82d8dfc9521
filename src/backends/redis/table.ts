/** Elections in Redis: a hash for each election, one for all sessions, and one for the data that they share. */
import { createHash } from 'node:crypto'
import { MandateError } from '../../errors.ts'
import type { BackendEnv, MemoChange, Metadata } from '../../contract/backend.ts'
import type {
  Bid,
  Call,
  Claimed,
  ElectionTable,
  EndingSession,
  LivingSession,
  NewSession,
  SeenElection,
} from '../database/election-table.ts'
import type { Link } from '../database/link.ts'
import type { Connection } from './clients.ts'
import { failureOf } from './failures.ts'
import { scripts } from './scripts.ts'

export interface RedisTableOptions {
  readonly link: Link<Connection>
  readonly env: BackendEnv
  readonly prefix: string
  readonly channel: string
  readonly leaseMs: number
}

export class RedisTable implements ElectionTable {
  readonly #options: RedisTableOptions
  #scope = ''
  /**
   * By election, while a candidate with a longer lease than the backend's waits. The leader before a restart of the server
   * most likely had the same.
   */
  readonly #longerLeases = new Map<string, number>()

  constructor(options: RedisTableOptions) {
    this.#options = options
  }

  async prepare(o: Call): Promise<string> {
    const { env, channel, leaseMs, prefix } = this.#options
    // Not random, because tokens come from the clock: they go on after a start without data.
    const fresh = `redis:${createHash('sha256').update(prefix).digest('hex').slice(0, 16)}`
    const values = [leaseMs, fresh, channel]
    const [scope = '', policy = ''] = (await this.#run('prepare', '', values, o)) as string[]
    if (policy.startsWith('allkeys'))
      env.report({
        during: 'starting with Redis',
        error: new MandateError(
          'INVALID_OPTIONS',
          `its maxmemory-policy is ${policy}: where memory is full it drops elections, and two may lead. Set noeviction or volatile-lru`,
          { option: 'database' },
        ),
      })
    return (this.#scope = scope)
  }

  async join(session: NewSession, o: Call): Promise<number> {
    const { id, candidateId, forMs, leaseMs } = session
    return Number(await this.#run('join', '', [candidateId, id, forMs, leaseMs], o))
  }

  async renew({ id, candidateId, forMs }: LivingSession, o: Call): Promise<string | undefined> {
    const server = await this.#run('renew', '', [candidateId, id, forMs], o)
    return typeof server === 'string' ? server : undefined
  }

  async leave({ id, candidateId, elections }: EndingSession, o: Call): Promise<void> {
    await this.#run('leave', '', [candidateId, id, this.#options.channel, ...elections], o)
  }

  async read(
    election: string,
    o: Call & { readonly standby?: LivingSession | undefined },
  ): Promise<SeenElection> {
    const { id = '', candidateId = '', forMs = 0 } = o.standby ?? {}
    const standby = [candidateId, id, forMs]
    const answer = await this.#run('read', election, [this.#leaseOf(election), this.#scope, ...standby], o)
    const [token, session, holder, metadata, isHeld, freeInMs, isRenewed, leasesLeft] = answer as Reading
    const isLed = isHeld === 1 && holder !== null && metadata !== null
    const newest = BigInt(token ?? 0)
    return {
      token: newest,
      session,
      freeInMs,
      leasesLeft,
      isRenewed: isRenewed === 1,
      leader: isLed ? { id: holder, token: newest, metadata: JSON.parse(metadata) as Metadata } : null,
    }
  }

  async take(bid: Bid, o: Call): Promise<bigint | undefined> {
    const { election, seen, session, candidateId, metadata, above } = bid
    if (bid.leaseMs > this.#options.leaseMs) this.#longerLeases.set(election, bid.leaseMs)
    const mine = [this.#leaseOf(election), this.#scope, candidateId, session]
    const values = [...mine, seen, JSON.stringify(metadata), above, this.#options.channel, election]
    const token = await this.#run('take', election, values, o)
    if (token === null) return undefined
    this.#longerLeases.delete(election)
    return BigInt(token as string)
  }

  #leaseOf(election: string): number {
    return this.#longerLeases.get(election) ?? this.#options.leaseMs
  }

  async free({ election, session, seen }: Claimed, o: Call): Promise<boolean> {
    return (await this.#run('free', election, [session, seen, this.#options.channel, election], o)) === 1
  }

  async publish({ election, session, seen }: Claimed, metadata: Metadata, o: Call): Promise<boolean> {
    const values = [session, seen, this.#options.channel, election, JSON.stringify(metadata)]
    return (await this.#run('publish', election, values, o)) === 1
  }

  async readMemo(row: string, o: Call): Promise<string | null> {
    return (await this.#run('readMemo', row, [], o)) as string | null
  }

  writeMemo(row: string, { from, to }: MemoChange, o: Call): Promise<unknown> {
    return this.#run('writeMemo', row, [from ?? '', to], o)
  }

  close(): Promise<void> {
    return this.#options.link.close()
  }

  /** The braces make a cluster keep all keys on one node. */
  async #run(
    script: keyof typeof scripts,
    election: string,
    values: readonly (string | number | bigint)[],
    { signal }: Call,
  ): Promise<unknown> {
    const { link, prefix } = this.#options
    const keys = ['store', 'sessions', `election:${election}`].map((key) => `{${prefix}}:${key}`)
    try {
      return await link.run(signal, (open) => open.run(scripts[script], keys, values.map(String)))
    } catch (error) {
      throw failureOf(error, prefix)
    }
  }
}

type Reading = [string | null, string | null, string | null, string | null, number, number, number, number]
