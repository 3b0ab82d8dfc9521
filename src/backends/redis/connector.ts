/** Opens the sockets of `ioredis` without TLS, because its own connector takes no `lookup` for them. */
import { connect, type Socket } from 'node:net'
import { storeLookup } from '../../system/store-lookup.ts'

interface Options {
  readonly host: string
  readonly port: number
  readonly family: number
  readonly disconnectTimeout: number
}

export class Connector {
  /** `ioredis` reads this if the socket fails before it has added its own listener. */
  firstError: Error | undefined
  readonly #options: Options
  #socket: Socket | undefined

  constructor(options: Options) {
    this.#options = options
  }

  check(): boolean {
    return true
  }

  async connect(): Promise<Socket> {
    const { host, port, family } = this.#options
    this.#socket = connect({ host, port, family, lookup: storeLookup })
    return this.#socket.once('error', (error) => (this.firstError = error))
  }

  disconnect(): void {
    const socket = this.#socket?.end()
    setTimeout(() => socket?.destroy(), this.#options.disconnectTimeout).unref()
  }
}
