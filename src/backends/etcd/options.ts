import type { LayoutName } from '../../clients/etcd/layout.ts'
import {
  hasLineEnd,
  checkOptions,
  COMMON_RULES,
  isText,
  isWithin,
  oneOf,
} from '../../contract/option-problems.ts'
import { hasPemTexts, PEM_TEXTS } from '../../system/tls/pem-texts.ts'
import type { OptionRules, StoreOptions } from '../../contract/option-problems.ts'

/** PEM texts, as Node's `tls.connect` takes them. They are read for each new connection, so assign renewed ones. */
export interface EtcdTls {
  /** The certificate authorities for the servers. @default those that Node trusts */
  readonly ca?: string | Uint8Array | undefined
  /** The certificate of this client, with its key. */
  readonly cert?: string | Uint8Array | undefined
  readonly key?: string | Uint8Array | undefined
  /** The name that the servers' certificates must have. @default the host of the endpoint */
  readonly servername?: string | undefined
}

export interface EtcdOptions extends StoreOptions {
  /** `host:port`, `http://host:port` or `https://host:port`. The default port is 2379. */
  readonly endpoints: readonly string[]
  /** Keys are `prefix/NAME/LEASE`. Must not be the name of an election, nor be under it. @default none */
  readonly prefix?: string | undefined
  /**
   * The lease of a session without a `leaseMs` of its own, in ms. etcd has whole seconds, and may grant more. @default
   * 5000
   */
  readonly ttlMs?: number | undefined
  /** `go`: as `etcdctl elect` and Go's `concurrency`. `etcd3`: as the npm package `etcd3`. @default 'go' */
  readonly layout?: LayoutName | undefined
  readonly user?: string | undefined
  readonly password?: string | undefined
  /** `true` trusts the authorities that Node trusts. @default true if an endpoint is `https://` */
  readonly tls?: boolean | EtcdTls | undefined
  /** The largest error of a clock's rate, as a share. @default 0.001 */
  readonly maxClockDrift?: number | undefined
  /** @default host name and a random suffix */
  readonly candidateId?: string | undefined
}

const ENDPOINTS_MAX = 64
const ENDPOINT =
  /^(?:(?<protocol>https?:)\/\/)?(?<host>\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9_][A-Za-z0-9._-]*)(?::(?<port>\d{1,5}))?\/?$/

const isPath = (value: string): boolean =>
  isText(value) && value.length <= 200 && !value.endsWith('/') && !value.includes('//') && !hasLineEnd(value)

const rules: OptionRules<EtcdOptions> = {
  endpoints: [
    (all: unknown) => Array.isArray(all) && all.length > 0 && all.length <= ENDPOINTS_MAX,
    `1 to ${ENDPOINTS_MAX} addresses such as 'etcd-1:2379'`,
  ],
  prefix: [isPath, 'a path of at most 200 characters that does not end in a slash or a line break'],
  ttlMs: [(value: unknown) => isWithin(value, 1000, 86_400_000), '1000 to 86400000 ms'],
  layout: oneOf('go', 'etcd3'),
  user: [isText, 'the name of an etcd user'],
  password: [(value: unknown) => typeof value === 'string', 'a string', 'secret'],
  tls: [
    (value: unknown) =>
      typeof value === 'boolean' || (typeof value === 'object' && value !== null && hasPemTexts(value)),
    `true, or an object of ca, cert, key and servername; ${PEM_TEXTS}`,
    'secret',
  ],
  maxClockDrift: [(value: number) => isWithin(value, 0, 0.1) && value > 0, 'a ratio above 0 and below 0.1'],
  candidateId: [isText, 'a text'],
  ...COMMON_RULES,
}

/** @throws INVALID_OPTIONS (one error lists every problem) */
export function checkEtcdOptions(options: EtcdOptions): void {
  checkOptions(options, rules, (add) => {
    const { endpoints, user, password, tls } = options
    if (endpoints === undefined) add('endpoints', endpoints, "a list of addresses such as 'etcd-1:2379'")
    for (const endpoint of Array.isArray(endpoints) ? (endpoints as readonly unknown[]) : []) {
      const groups = typeof endpoint === 'string' ? ENDPOINT.exec(endpoint)?.groups : undefined
      if (groups === undefined || !isWithin(Number(groups['port'] ?? 2379), 1, 65_535))
        add('endpoints', endpoint, 'host:port, http://host:port or https://host:port')
      else if (groups['protocol'] === 'http:' && tls !== undefined && tls !== false)
        add('endpoints', endpoint, 'https://, because tls is given')
    }
    if ((user === undefined) !== (password === undefined))
      add(user === undefined ? 'user' : 'password', undefined, 'both user and password, or neither of them')
    if (typeof tls === 'object' && (tls?.cert === undefined) !== (tls?.key === undefined))
      add('tls', '…', 'a certificate together with its key')
  })
}

/** The origin of each endpoint. The gRPC library refuses any other spelling, such as `https://host:443`. */
export function authoritiesOf({ endpoints, tls }: EtcdOptions): readonly string[] {
  const scheme = tls === undefined || tls === false ? 'http' : 'https'
  return endpoints.map((endpoint) => {
    const { protocol = `${scheme}:`, host = '', port = '2379' } = ENDPOINT.exec(endpoint)?.groups ?? {}
    const url = `${protocol}//${host}:${port}`
    return URL.canParse(url) ? new URL(url).origin : url
  })
}
