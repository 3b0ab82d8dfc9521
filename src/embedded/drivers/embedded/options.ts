/** Options that all embedded clusters have. */
import type { TlsFiles } from '../../cluster/tcp/credentials.ts'
import { hasStrayLineEnd } from '../../../input/stray-line-end.ts'
import { MandateError } from '../../../errors.ts'
import type { TimingInput } from '../../../lease/timing.ts'
import { anything, checkOptions, isText, oneOf, type OptionRules } from '../../../contract/option-problems.ts'
import { ENVIRONMENT_RULES, STORE_RULES, type EnvironmentOptions } from '../../../contract/common-options.ts'
import { isAddress, isListenAddress } from '../../../input/address.ts'
import { isRecord } from '../../../input/values.ts'

export interface EmbeddedOptions extends EnvironmentOptions {
  /** This process's id among `peers`. Omit it to run as a client, which neither votes nor stores data. */
  readonly self?: string | undefined
  /**
   * Maps each voter's id to its `host:port`, and must be the same in every process. With Raft, the members can be
   * changed later (`docs/backends/raft.md`).
   */
  readonly peers: Readonly<Record<string, string>>
  /** This peer's data directory, required with `self`. Each peer needs its own, which must never be copied. */
  readonly dataDir?: string | undefined
  /** The address to listen on. `:PORT` is every interface, IPv4 and IPv6. @default this peer's own entry in `peers` */
  readonly listen?: string | undefined
  /** The cluster's name, which is also the scope of its tokens. @default a hash of `peers` and `tokenBase` */
  readonly cluster?: string | undefined
  /**
   * A timing preset, or durations in ms.
   * @default 'default' (heartbeat 100 ms, election timeout 500-1000 ms, lease 1000 ms)
   */
  readonly timing?: TimingInput | undefined
  /**
   * Added to every token, for migrating an election from another backend. It must be the same in every process.
   * @default 0n
   */
  readonly tokenBase?: bigint | undefined
  /**
   * Paths of the PEM files for mutual TLS. Both ends present a certificate from the same CA, and a peer's certificate
   * must name its id or its host. The files are reloaded when they change.
   */
  readonly tls?: TlsFiles | undefined
  /**
   * An alternative to `tls`: the path of a file with a secret of at least 32 characters, shared by all processes.
   * Connections are encrypted with keys derived from it. A secret on a second line is also accepted, so that you can
   * rotate it.
   */
  readonly secretFile?: string | undefined
  /**
   * Allows listening on a non-loopback address without `tls` or `secretFile`. Use it only on a trusted network.
   * @default false
   */
  readonly insecure?: boolean | undefined
}

const PEERS_MAX = 63
const ADDRESS = 'host:port with a port of 1-65535'

export const EMBEDDED_RULES: OptionRules<EmbeddedOptions> = {
  ...ENVIRONMENT_RULES,
  tokenBase: STORE_RULES.tokenBase,
  self: anything,
  peers: [(value: unknown) => isRecord(value) && !(value instanceof Map), 'an object, id → host:port'],
  dataDir: [
    (value: string) => isText(value) && !hasStrayLineEnd(value),
    'a data directory for this peer, without a trailing line break',
  ],
  listen: [isListenAddress, ADDRESS],
  cluster: [
    (value: unknown) => /^[\x21-\x7e]{1,64}(?:~[0-9a-f]{8})?$/.test(String(value)),
    '1-64 printable characters without spaces',
  ],
  timing: anything,
  tls: [isTlsFiles, 'the paths { certFile, keyFile, caFile }, all three', 'secret'],
  secretFile: [isText, 'the path of a file that holds the secret', 'secret'],
  insecure: oneOf(true, false),
}

/** @throws INVALID_OPTIONS (one error lists every problem), NOT_A_PEER, UNSUPPORTED */
export function checkEmbeddedOptions<Options extends EmbeddedOptions>(
  options: Options,
  rules: OptionRules<Options>,
): void {
  const { discover } = Object(options) as { readonly discover?: unknown }
  if (discover !== undefined) {
    const message =
      '`discover` works only with Raft, and replaces the list of peers: use raft({ discover, expect }) without `peers`'
    throw new MandateError('UNSUPPORTED', message, { feature: 'discover' })
  }
  checkOptions(options, rules, (add) => {
    const { self, peers, dataDir, listen, secretFile, tls } = options
    if (tls !== undefined && secretFile !== undefined)
      add('secretFile', secretFile, 'nothing, because `tls` is given: use one of the two')
    if (peers === undefined) add('peers', peers, 'an object, id → host:port')
    else if (isRecord(peers)) checkPeers(peers, add)
    if (self === undefined) {
      if (dataDir !== undefined)
        add('self', self, 'the id of this peer, because dataDir is given; a client keeps no data')
      if (listen !== undefined)
        add('listen', listen, 'no address, because self is absent: only a peer listens')
    } else if (dataDir === undefined)
      add('dataDir', dataDir, 'a data directory for this peer, which must persist its votes')
  })
  const { self } = options
  const ids = Object.keys(options.peers)
  if (self === undefined || ids.includes(self)) return
  const message =
    `self is ${JSON.stringify(self)}, but the peers are ${ids.join(', ')}${typeof self === 'string' ? '' : ', as strings'}: ` +
    'use one of them, add this one to `peers` everywhere, or leave `self` out to be a client'
  throw new MandateError('NOT_A_PEER', message, { id: self, peers: ids })
}

function checkPeers(
  peers: EmbeddedOptions['peers'],
  add: (option: string, value: unknown, expected: string) => void,
): void {
  const entries = Object.entries(peers)
  if (entries.length === 0 || entries.length > PEERS_MAX)
    add('peers', entries.length, `1 to ${PEERS_MAX} peers (three or five are usual)`)
  const byAddress = new Map<string, string>()
  for (const [id, address] of entries) {
    if (!isPeerId(id)) add('peers', id, 'ids of 1-64 letters, digits, dots, dashes or underscores')
    if (!isAddress(address)) add(`peers.${id}`, address, ADDRESS)
    const other = byAddress.get(address)
    if (other !== undefined) add(`peers.${id}`, address, `an address of its own: ${other} has the same`)
    byAddress.set(address, id)
  }
}

export const isPeerId = (id: string): boolean => /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(id)

function isTlsFiles(tls: unknown): boolean {
  const names = isRecord(tls) ? Object.keys(tls) : []
  return names.toSorted().join() === 'caFile,certFile,keyFile' && Object.values(tls as object).every(isText)
}
