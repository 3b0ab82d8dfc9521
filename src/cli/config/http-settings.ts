/** The settings that only `serve` has. */
import { isContent, NOT_A_PATH } from '../../input/inline-secret.ts'
import { type FileSetting, toggle } from './setting.ts'
import { duration, oneOf } from './setting.ts'
import { parseListenAddress, showListenAddress } from './listen-address.ts'
import type { ListenAddress } from './listen-address.ts'
import { hidden } from '../../input/secrets.ts'
import type { Parsed } from '../../input/values.ts'

export type Compat = 'leader-elector'

export interface ServeSettingValues {
  readonly http: ListenAddress
  readonly httpTokenFile: string | undefined
  readonly httpOperatorTokenFile: string | undefined
  readonly httpInsecure: boolean
  readonly validFor: number
  readonly livezTolerance: number
  readonly compat: Compat | undefined
  readonly observe: boolean
}

export const serveSettings: {
  readonly [Key in keyof ServeSettingValues]: FileSetting<ServeSettingValues[Key]>
} = {
  http: {
    flag: '--http <host:port>',
    help: 'where to answer; off loopback a token is needed',
    path: 'serve.http',
    fallback: { host: '127.0.0.1', port: 4040 },
    parse: parseListenAddress,
    show: showListenAddress,
  },
  httpTokenFile: {
    flag: '--http-token-file <file>',
    help: 'holds the bearer token that requests must bring (or MANDATE_HTTP_TOKEN holds it)',
    path: 'serve.httpTokenFile',
    parse: parseTokenFile,
    show: showTokenFile,
  },
  httpOperatorTokenFile: {
    flag: '--http-operator-token-file <file>',
    help: 'holds another bearer token, which may also ask leaders to resign',
    path: 'serve.httpOperatorTokenFile',
    parse: parseTokenFile,
    show: showTokenFile,
  },
  httpInsecure: {
    flag: '--http-insecure',
    help: 'answer off loopback without a token',
    path: 'serve.httpInsecure',
    ...toggle,
  },
  validFor: {
    flag: '--valid-for <duration>',
    help: 'how long an answer of /leader may be acted upon; a resignation waits for the last one',
    path: 'serve.validFor',
    fallback: 1000,
    ...duration,
  },
  livezTolerance: {
    flag: '--livez-tolerance <duration>',
    help: 'how long a lease may be over that nobody gave up, before /livez fails',
    path: 'serve.livezTolerance',
    fallback: 20_000,
    ...duration,
  },
  compat: {
    flag: '--compat <with>',
    help: 'leader-elector: answer GET / and /isLeader, and take the flags of that sidecar',
    path: 'serve.compat',
    ...oneOf('compat', ['leader-elector']),
  },
  observe: {
    flag: '--observe',
    help: 'only tell who leads, and never campaign',
    path: 'serve.observe',
    ...toggle,
  },
}

function parseTokenFile(text: string): Parsed<string> {
  // A relative path may count from a configuration file, whose folder is unknown here.
  const isToken = isContent(text, '.') && (!text.includes('/') || text.endsWith('='))
  return isToken ? { ok: false, problem: `it ${NOT_A_PATH}` } : { ok: true, value: text }
}

function showTokenFile(file: string): string {
  return isContent(file, '.') ? hidden : file
}
