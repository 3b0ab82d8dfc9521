/**
 * A TCP proxy with faults, as a bad network between a client and one server. It knows no protocol. If a fault needs one
 * (`loseReply`), the test passes a function that recognises a request or an answer.
 */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net'

/** `up`: from the client to the server. */
export type Direction = 'up' | 'down'

/** True if this piece of the stream is the right one. */
export type Matcher = (piece: Buffer) => boolean

interface Held {
  readonly pass: () => void
  /** The data to pass on. Absent: a new connection, or the end of one. */
  readonly piece?: Buffer | undefined
}

interface Line {
  readonly client: Socket
  readonly server: Socket
  /** When the last piece is due. Later ones must not overtake it. */
  readonly dueMs: Record<Direction, number>
  /** The answer to a request on this connection is being lost. */
  losing: boolean
  isSilent?: boolean
}

export class FaultProxy {
  #target: { readonly host: string; readonly port: number }
  readonly #lines = new Set<Line>()
  /** The connection is accepted, and all its data is held. */
  readonly #waiting = new Set<Socket>()
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #delayMs: Record<Direction, number> = { up: 0, down: 0 }
  readonly #hole: Record<Direction, boolean> = { up: false, down: false }
  #server: Server | undefined
  #port = 0
  #held: Held[] = []
  #cut: { readonly direction: Direction; bytes: number } | undefined
  #request: { readonly matches: Matcher; readonly afterMs: number } | undefined
  #answer: Matcher | undefined
  #firstHeld: Matcher | undefined

  private constructor(target: string | number) {
    this.#target = addressOf(target)
  }

  /** Listens on a port of the kernel's choice. `target`: `host:port`, or a port of 127.0.0.1. */
  static async to(target: string | number): Promise<FaultProxy> {
    const proxy = new FaultProxy(target)
    await proxy.#listen()
    return proxy
  }

  /** Creates a proxy for each of these servers. */
  static toAll(targets: readonly (string | number)[]): Promise<FaultProxy[]> {
    return Promise.all(targets.map((target) => FaultProxy.to(target)))
  }

  /** Sends new connections to another server, as when an address moves to a new primary. */
  redirect(target: string | number, { keepsOpen = false }: { readonly keepsOpen?: boolean } = {}): void {
    this.#target = addressOf(target)
    if (!keepsOpen) this.reset()
  }

  get port(): number {
    return this.#port
  }

  get address(): string {
    return `127.0.0.1:${this.#port}`
  }

  /** Connections that are open now. */
  get connections(): number {
    return this.#lines.size + this.#waiting.size
  }

  /** True if a piece that matches is held. */
  isHolding(matches: Matcher): boolean {
    return this.#held.some(({ piece }) => piece !== undefined && matches(piece))
  }

  /** Delays all later data by this time, in order. */
  delay(ms: number, direction: Direction | 'both' = 'both'): void {
    for (const each of directions(direction)) this.#delayMs[each] = ms
  }

  /** Holds all data, including the ends of connections, without notice to either side, until `heal`. */
  blackHole(direction: Direction | 'both' = 'both'): void {
    for (const each of directions(direction)) this.#hole[each] = true
  }

  /** Drops all further data of the open connections for good, as a NAT that has forgotten them. New ones work. */
  silenceOpen(): void {
    for (const line of this.#lines) line.isSilent = true
  }

  /** Holds the first request that matches, and all later ones, until `heal`. */
  blackHoleFrom(matches: Matcher): void {
    this.#firstHeld = matches
  }

  /** Resets every connection, as a middlebox may do. New ones are accepted. */
  reset(): void {
    for (const line of [...this.#lines]) this.#break(line, 'reset')
  }

  /** Resets open connections and refuses new ones, like a machine whose server has ended. */
  async refuse(): Promise<void> {
    const server = this.#server
    this.#server = undefined
    this.reset()
    for (const socket of this.#waiting) socket.resetAndDestroy()
    if (server !== undefined) await new Promise((resolve) => server.close(resolve))
  }

  /** Passes so many bytes, and then ends that connection, perhaps in the middle of a frame. */
  cutAfter(bytes: number, direction: Direction = 'down'): void {
    this.#cut = { direction, bytes }
  }

  /**
   * Passes the next request that matches, and loses its answer. The connection is reset `afterMs` later, which leaves
   * the server time to commit.
   */
  loseReply(matches: Matcher = () => true, afterMs = 200): void {
    this.#request = { matches, afterMs }
  }

  /** Loses the next answer that matches, and its connection with it. */
  loseAnswer(matches: Matcher): void {
    this.#answer = matches
  }

  /** True if a requested loss has not happened yet. */
  get armed(): boolean {
    return this.#request !== undefined || this.#answer !== undefined || this.#cut !== undefined
  }

  /** Ends every fault. Held data is delivered. With `drop`, its connections are reset instead. */
  async heal({ held = 'deliver' }: { readonly held?: 'deliver' | 'drop' } = {}): Promise<void> {
    if (held === 'drop') {
      this.#held = []
      this.reset()
      for (const socket of this.#waiting) socket.resetAndDestroy()
    }
    for (const each of directions('both')) {
      this.#delayMs[each] = 0
      this.#hole[each] = false
    }
    this.#cut = undefined
    this.#request = undefined
    this.#answer = undefined
    const late = this.#held
    this.#held = []
    for (const { pass } of late) pass()
    if (this.#server === undefined) await this.#listen()
  }

  /** Ends all connections as the kernel does for a killed process. */
  async close(): Promise<void> {
    this.#held = []
    for (const timer of this.#timers) clearTimeout(timer)
    await this.refuse()
  }

  async #listen(): Promise<void> {
    const server = createServer((client) => {
      client.setNoDelay(true)
      client.on('error', () => undefined)
      if (!this.#hole.up && !this.#hole.down) return this.#open(client)
      // The connection is open, as with a black hole behind it. The connection to the server follows later.
      this.#waiting.add(client)
      const forget = (): void => void this.#waiting.delete(client)
      client.on('close', forget)
      const pass = (): void => {
        client.off('close', forget)
        if (this.#waiting.delete(client)) this.#open(client)
      }
      this.#held.push({ pass })
    })
    this.#server = server
    await once(server.listen(this.#port, '127.0.0.1'), 'listening')
    this.#port = (server.address() as AddressInfo).port
  }

  #open(client: Socket): void {
    const server = connect({ ...this.#target, noDelay: true })
    server.on('error', () => undefined)
    const line: Line = { client, server, dueMs: { up: 0, down: 0 }, losing: false }
    this.#lines.add(line)
    client.on('data', (piece: Buffer) => this.#came(line, 'up', piece))
    server.on('data', (piece: Buffer) => this.#came(line, 'down', piece))
    client.on('close', () => this.#pass(line, 'up', () => this.#break(line, 'close')))
    server.on('close', () => this.#pass(line, 'down', () => this.#break(line, 'close')))
  }

  #came(line: Line, direction: Direction, piece: Buffer): void {
    if (direction === 'up' && this.#firstHeld?.(piece) === true) {
      this.#firstHeld = undefined
      this.blackHole('up')
    }
    if (direction === 'up' && this.#request?.matches(piece) === true) {
      line.losing = true
      this.#later(this.#request.afterMs, () => this.#break(line, 'reset'))
      this.#request = undefined
    }
    if (direction === 'down' && this.#answer?.(piece) === true) {
      this.#answer = undefined
      return this.#break(line, 'reset')
    }
    if (direction === 'down' && line.losing) return
    const to = direction === 'up' ? line.server : line.client
    this.#pass(line, direction, () => this.#write(line, direction, to, piece), piece)
  }

  #write(line: Line, direction: Direction, to: Socket, piece: Buffer): void {
    const cut = this.#cut
    if (cut?.direction !== direction || cut.bytes >= piece.length) {
      if (cut?.direction === direction) cut.bytes -= piece.length
      to.write(piece)
      return
    }
    this.#cut = undefined
    // The passed data must arrive, so this connection is closed, and not reset.
    to.end(piece.subarray(0, cut.bytes))
    this.#lines.delete(line)
    const other = to === line.client ? line.server : line.client
    other.destroy()
  }

  #pass(line: Line, direction: Direction, run: () => void, piece?: Buffer): void {
    if (line.isSilent === true) return
    if (this.#hole[direction]) {
      this.#held.push({ pass: () => this.#pass(line, direction, run, piece), piece })
      return
    }
    line.dueMs[direction] = Math.max(line.dueMs[direction], performance.now() + this.#delayMs[direction])
    const waitMs = line.dueMs[direction] - performance.now()
    if (waitMs <= 0) run()
    // A black hole may have opened meanwhile.
    else this.#later(waitMs, () => (this.#hole[direction] ? this.#held.push({ pass: run, piece }) : run()))
  }

  #later(ms: number, run: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer)
      run()
    }, ms)
    this.#timers.add(timer)
  }

  #break(line: Line, how: 'reset' | 'close'): void {
    if (!this.#lines.delete(line)) return
    for (const socket of [line.client, line.server]) {
      if (how === 'reset') socket.resetAndDestroy()
      else socket.destroy()
    }
  }
}

function addressOf(target: string | number): { readonly host: string; readonly port: number } {
  const [host = '', port] = typeof target === 'number' ? ['127.0.0.1', target] : target.split(/:(?=\d+$)/)
  return { host, port: Number(port) }
}

const directions = (which: Direction | 'both'): readonly Direction[] =>
  which === 'both' ? ['up', 'down'] : [which]
