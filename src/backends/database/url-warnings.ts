import { MandateError } from '../../errors.ts'
import { DatabaseUrl } from '../../input/database-url.ts'
import { tlsOf } from '../../input/url-tls.ts'

interface Options {
  readonly database?: unknown
  readonly prefix?: string | undefined
  readonly leaseMs?: number | undefined
}

/**
 * Returns a warning for each part of a URL that does not have the effect that it suggests. They cannot be made to work
 * now, because an upgraded program would move to other tables and lead alongside its earlier version.
 */
export function ignoredKeys({ database, prefix = 'mandate', leaseMs }: Options): readonly MandateError[] {
  const url = typeof database === 'string' ? DatabaseUrl.parse(database) : undefined
  if (url === undefined) return []
  const keys = url.keys()
  const schema = keys.get('schema') ?? 'public'
  const warnings: string[] = []
  if ((keys.get('prefix') ?? prefix) !== prefix)
    warnings.push(
      `prefix=${keys.get('prefix')} applies only to the CLI, so the CLI and this program elect separate leaders: open the URL with backendFromUrl() from 'mandate/url', or pass the option \`prefix\` too`,
    )
  if (keys.has('lease') && leaseMs === undefined)
    warnings.push(
      "lease= applies only to the CLI: open the URL with backendFromUrl() from 'mandate/url', or pass the option `leaseMs` too",
    )
  if (url.scheme.startsWith('redis') && !/^\d*\/?$/.test(url.path()))
    warnings.push(
      'the path of a Redis URL is the number of a database, and text in it is ignored: to keep applications apart, give each a `prefix`',
    )
  if (url.scheme.startsWith('postgres') && schema !== 'public' && !prefix.includes('.'))
    warnings.push(
      `schema= has no effect on the election, so all schemas share its leader: to keep them apart, give the prefix '${schema}.${prefix}' to all processes at once`,
    )
  if (tlsOf(url).mode === 'optional')
    warnings.push('the URL only prefers TLS, so the connection is not encrypted: write sslmode=require')
  return warnings.map((message) => new MandateError('INVALID_OPTIONS', message, { option: 'database' }))
}
