import { connect as connectTcp, isIP } from 'node:net'
import type { Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { pemOf } from '../../system/tls/pem.ts'
import { anyServerLookup as lookup } from '../../system/store-lookup.ts'
import { FrameReader } from './frame-reader.ts'
import type { Frame } from './frame-reader.ts'
import { addressIn } from '../../input/address.ts'
import { serverAddress } from './server-list.ts'

/** The options for `node:tls`. Pass contents, not file names. They are read for each new connection. */
export interface TlsOptions {
  readonly ca?: string | Buffer | readonly (string | Buffer)[] | undefined
  readonly cert?: string | Buffer | undefined
  readonly key?: string | Buffer | undefined
  /** The name that the server's certificate must have. @default the host */
  readonly servername?: string | undefined
}

export interface ConnectionEvents {
  readonly open: () => void
  readonly frame: (frame: Frame) => void
  /** Called at most once, as the last event, and never after `destroy`. */
  readonly lost: (reason: string) => void
}

export interface Connection {
  send(bytes: Buffer): void
  destroy(): void
}

/** `server` is host:port, with an IPv6 address in brackets. */
export function openConnection(
  server: string,
  o: { readonly tls: TlsOptions | undefined; readonly frameBytesMax: number },
  on: ConnectionEvents,
): Connection {
  const frames = new FrameReader(o.frameBytesMax)
  let socket: Socket
  try {
    socket = dial(server, o.tls)
  } catch (error) {
    return undialled(messageOf(error), on)
  }
  let over = false
  const end = (reason: string): void => {
    if (over) return
    over = true
    socket.destroy()
    on.lost(reason)
  }
  socket.setNoDelay(true)
  socket.once(o.tls === undefined ? 'connect' : 'secureConnect', () => {
    if (!over) on.open()
  })
  socket.on('data', (chunk: Buffer) => {
    try {
      for (const frame of frames.push(chunk)) if (!over) on.frame(frame)
    } catch (error) {
      end(messageOf(error))
    }
  })
  socket.on('error', (error) => end(messageOf(error)))
  socket.on('close', () => end('the server closed the connection'))
  return {
    send: (bytes) => void socket.write(bytes),
    destroy: () => {
      over = true
      socket.destroy()
    },
  }
}

/**
 * Node refuses an unreadable certificate or key before it connects. The error is reported later, like every other
 * failure.
 */
function undialled(reason: string, on: ConnectionEvents): Connection {
  const immediate = setImmediate(() => on.lost(reason))
  return { send: () => undefined, destroy: () => clearImmediate(immediate) }
}

function dial(server: string, tls: TlsOptions | undefined): Socket {
  // The backend and the guard have checked their servers.
  const { host, port } = addressIn(serverAddress(server)!)!
  if (tls === undefined) return connectTcp({ host, port, lookup })
  const { servername } = tls
  const [cert, key] = [tls.cert, tls.key].map((pem) => pem && pemOf(pem))
  // An empty list trusts nobody, so keep it. Converted to an empty string, it would mean the system's CAs.
  const ca = Array.isArray(tls.ca) && tls.ca.length === 0 ? [] : tls.ca && pemOf(tls.ca)
  return connectTls({
    host,
    port,
    lookup,
    cert,
    key,
    ca,
    // SNI allows a host name, but not an IP address.
    servername: servername ?? (isIP(host) === 0 ? host : undefined),
  })
}

function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  const { code } = error as NodeJS.ErrnoException
  return error.message === '' ? (code ?? error.name) : error.message
}
