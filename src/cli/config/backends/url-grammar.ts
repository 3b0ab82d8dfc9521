/**
 * The grammar of every backend's URL:
 *
 *     scheme "://" [ peer *( "," peer ) ] [ "/" path ] [ "?" key "=" value *( "&" key "=" value ) ]
 *     peer = [ id "@" ] host [ ":" port ]
 *
 * `new URL` cannot read it: it allows one host only, and takes the id for a user name.
 */
import { isIPv6 } from 'node:net'
import { holdsControl } from '../../../input/control-characters.ts'
import { hasLogin, refusedSecret } from '../../../input/secrets.ts'

export interface UrlPeer {
  readonly id: string | undefined
  readonly host: string
  readonly port: number | undefined
  /** As written. It never holds a password. */
  readonly text: string
}

export interface BackendUrl {
  readonly scheme: string
  readonly peers: readonly UrlPeer[]
  /** Also true if none of them can be read. */
  readonly namesPeers: boolean
  /** Percent-decoded, without the leading slash. */
  readonly path: string
  readonly keys: ReadonlyMap<string, string>
}

/** Splits a URL. Problems are added to the list, and reading goes on to find all of them. */
export function splitUrl(given: string, problems: string[]): BackendUrl | undefined {
  const text = given.trim()
  if (hasLogin(text)) {
    problems.push(refusedSecret('user:password@ is refused'))
    return undefined
  }
  const [, start = '', addresses = ''] = /^([a-z][a-z\d+.-]*:\/\/)([^?#]*)/i.exec(text) ?? []
  const fromBrowser = withoutWeb(addresses, start)
  if (fromBrowser !== undefined) {
    problems.push(fromBrowser)
    return undefined
  }
  if (/^[^/]*:\/\//.test(addresses)) {
    problems.push(
      `it has a second scheme: write '${start}' once, and then the addresses with commas between them`,
    )
    return undefined
  }
  const match = /^([A-Za-z][A-Za-z0-9+.-]*):\/\/([^?#/]*)(?:\/([^?#]*))?(?:\?([^#]*))?(#.*)?$/s.exec(text)
  if (/^\$[{(]?\w+[})]?$/.test(text)) {
    problems.push(
      'it is not a URL, and variables are not replaced here: set MANDATE_BACKEND to the URL itself',
    )
    return undefined
  }
  if (match === null) {
    const quoted = /^(["']).*\1$/s.test(text)
      ? 'the quotes around it belong to its value: leave them out, '
      : ''
    problems.push(
      quoted +
        'it is not a URL: write it as scheme://peers/path?key=value, such as raft://a@127.0.0.1:7401,…',
    )
    return undefined
  }
  const [, scheme = '', authority = '', path = '', query, fragment] = match
  // The checks below would quote the value of this key, which may be a secret.
  if (/&[\w-]+=/.test(`${authority}/${path}`)) {
    problems.push("a key stands in the path or among the addresses: write '?' before the first key")
    return undefined
  }
  // In `h1/app,h2/app` the second server would become a part of the path.
  if (/,[\w.-]+(:\d+|\/)/.test(path))
    problems.push('a server stands behind the path: name the path once, after the last server')
  if (fragment !== undefined) problems.push("a '#' has no meaning in it: write %23 if it belongs to a value")
  return {
    scheme: scheme.toLowerCase(),
    peers:
      authority === '' ? [] : authority.split(',').flatMap((peer) => splitPeer(peer.trim(), problems) ?? []),
    namesPeers: authority !== '',
    path: decode(path, 'the path', problems),
    keys: splitQuery(query ?? '', problems),
  }
}

function splitPeer(text: string, problems: string[]): UrlPeer | undefined {
  if (text === '') {
    problems.push('a peer is missing beside a comma')
    return undefined
  }
  const at = text.lastIndexOf('@')
  const prefix = at === -1 ? undefined : text.slice(0, at)
  if (/^[^:@]+@[^:@]+:\d+[^\d:@]+@/.test(text)) {
    problems.push('there is no comma between two peers')
    return undefined
  }
  if (prefix !== undefined && (prefix.includes(':') || prefix.includes('@'))) {
    problems.push(refusedSecret('user:password@ is refused'))
    return undefined
  }
  const id = prefix === undefined ? undefined : decode(prefix, 'an id', problems)
  if (id === '') problems.push(`'${text}' has an empty id before '@'`)
  const address = splitAddress(text.slice(at + 1))
  if (typeof address === 'string') {
    problems.push(address)
    return undefined
  }
  return { id, ...address, text: text.slice(at + 1) }
}

/** The addresses of a URL whose servers have no ids; undefined if it names none. */
export function serversOf({ peers, namesPeers }: BackendUrl, problems: string[]): string[] | undefined {
  // The text before the @ may be a token.
  if (peers.some(({ id }) => id !== undefined))
    problems.push("it has an '@': only raft, paxos and bully have ids before addresses")
  return namesPeers ? peers.map(({ text }) => text) : undefined
}

/** Splits `host[:port]`, with IPv6 in brackets. A text says what is wrong. */
export function splitAddress(
  given: string,
): { readonly host: string; readonly port: number | undefined } | string {
  const text = given.trim()
  if (/:.*@/s.test(text)) return refusedSecret('user:password@ is refused')
  const fromBrowser = withoutWeb(text)
  if (fromBrowser !== undefined) return fromBrowser
  const match = /^(?:\[([^\]]*)\]|([^:[\]]*))(?::(.*))?$/s.exec(text)
  const bare = !text.startsWith('[') && text.split(':').length > 2
  if (match === null || bare) {
    return `'${text}' is not an address${bare ? ': write IPv6 in brackets, such as [::1]:7401' : ': write host:port'}`
  }
  const [, bracketed, name = '', portText] = match
  if (bracketed !== undefined && !isIPv6(bracketed)) return `'[${bracketed}]' is not an IPv6 address`
  if (bracketed === undefined && !/^[A-Za-z0-9_]([A-Za-z0-9._-]*[A-Za-z0-9_.])?$/.test(name)) {
    const hint = /^[\w.-]+=/.test(name) ? ': an embedded peer is written id@host:port' : ''
    return name === '' ? `'${text}' has no host` : `'${name}' is not a host name${hint}`
  }
  const host = bracketed ?? name
  if (portText === undefined) return { host, port: undefined }
  const port = /^\d{1,5}$/.test(portText) ? Number(portText) : 0
  if (port < 1 || port > 65_535) return `'${portText}' is not a port: write a number from 1 to 65535`
  return { host, port }
}

/** A problem, if an address was copied from a browser or from the output of etcd. */
function withoutWeb(addresses: string, start = ''): string | undefined {
  const web = /\bhttps?:\/\//gi
  const [first] = addresses.match(web) ?? []
  if (first === undefined) return undefined
  if (/^(k8s|kubernetes):/i.test(start))
    return `the pod or the kubeconfig names the API server: write ${start}NAMESPACE`
  const tls = first.toLowerCase() === 'https://' ? ', and tls=true as a setting of the backend' : ''
  return `an address has no '${first}' here: write ${start}${addresses.replace(web, '').replaceAll('/,', ',')}${tls}`
}

/** `host:port`, with brackets for IPv6. */
export function joinAddress(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

function splitQuery(query: string, problems: string[]): ReadonlyMap<string, string> {
  const keys = new Map<string, string>()
  if (query === '') return keys
  for (const part of query.split('&')) {
    const equals = part.indexOf('=')
    if (equals < 1) {
      problems.push(
        part === '' ? "a key is missing beside an '&'" : `'${part}' has no value: write key=value`,
      )
      continue
    }
    const key = part.slice(0, equals)
    if (/\?[\w-]+=/.test(part)) problems.push(`the value of '${key}' has a second '?': join keys with &`)
    else if (keys.has(key)) problems.push(`'${key}' is given twice`)
    else keys.set(key, decode(part.slice(equals + 1), `the value of '${key}'`, problems))
  }
  return keys
}

function decode(text: string, what: string, problems: string[]): string {
  try {
    const decoded = decodeURIComponent(text)
    if (holdsControl(decoded)) problems.push(`${what} holds a control character`)
    return decoded
  } catch {
    problems.push(`${what} has a '%' that is not followed by two hexadecimal digits of UTF-8: write % as %25`)
    return text
  }
}
