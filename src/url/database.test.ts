import { describe, expect, it } from 'vitest'
import { fromObject, parse } from '../../test/support/backend-descriptions.ts'
import { resolveConfig } from '../cli/config/config.ts'
import { printableUrl } from '../input/database-url.ts'
import { backendFrom } from './backend-from.ts'

const withLogin = 'postgres://app:s3cr-t!@db.example:5432/shop?sslmode=require'
const inVariable = { env: { MANDATE_BACKEND: withLogin }, flags: {}, cwd: '/' }

describe('the URL of a database', () => {
  it('is kept as its client reads it, without our own keys', () => {
    expect(parse(`${withLogin}&lease=5s&prefix=ops.mandate`)).toEqual({
      type: 'postgres',
      url: withLogin,
      leaseMs: 5000,
      prefix: 'ops.mandate',
    })
    expect(parse(' postgresql://h/db\r\n')).toEqual({ type: 'postgres', url: 'postgresql://h/db' })
  })

  it.each(['mongodb://app:s3cr-t@a:1,b:2/shop?replicaSet=rs', 'mongodb+srv://app:s3cr-t@db.example/?w=1'])(
    '%s names MongoDB',
    (url) => {
      expect(parse(`${url}&lease=5s`)).toEqual({ type: 'mongodb', url, leaseMs: 5000 })
      expect(printableUrl(url)).toBe(url.replace('s3cr-t', '***'))
    },
  )

  it.each([
    'postgres://app:s3cr-t@h:port/db?lease=5',
    'redis://app:12&a=s3cr-t@h:port',
    'postgres:/app:s3cr-t@h/db',
    'postgres:///app:s3cr-t@h/db',
    'redis://h/0&password=s3cr-t',
    'raft://a@h:1&secret=w/s3cr-t',
    'mysql:app:s3cr-t@h/db',
    'redis:/:s3cr-t@h',
    'etcd://h?user=root:s3cr-t',
    'consul://s3cr-t@h',
  ])('%s is refused without its secret', (url) => {
    expect(() => parse(url)).toThrow(/is not a URL|is refused|a query parameter is in|has an '@'/)
    expect(() => parse(url)).not.toThrow(/s3cr-t/)
  })

  it('of a socket may have an @ in its query', () => {
    expect(printableUrl('postgres:///shop?host=/a:b&user=me@corp&password=Win@ter')).toBe(
      'postgres:///shop?host=/a:b&user=me@corp&password=***',
    )
  })

  it('with an unknown scheme is refused because of the scheme, not its login', () => {
    expect(() => parse('oracle://app:s3cr-t@h/db')).toThrow("Unknown backend 'oracle'")
  })

  it('of a local folder has an absolute path, and no host', () => {
    for (const url of ['local://./f', 'local://run/billing', 'local://f'])
      expect(() => parse(url)).toThrow(`'${url}' is not an absolute path`)
    for (const url of ['local:///tmp/100%', 'local:///tmp/%E4', 'local:///tmp/a#b'])
      expect(() => parse(url)).toThrow('write # as %23, and % as %25')
    expect(() => parse('local:///run/f&lease=5s')).toThrow("write '?' before the first parameter")
    for (const url of ['local:///run/f', 'local://localhost/run/f'])
      expect(parse(url)).toEqual({ type: 'local', url })
  })

  it('may hold a password in a variable, and not on a command line', async () => {
    const { backend } = await resolveConfig(inVariable)
    expect(backend.value).toEqual({ type: 'postgres', url: withLogin })
    const onCommandLine = resolveConfig({ env: {}, flags: { backend: withLogin }, cwd: '/' })
    await expect(onCommandLine).rejects.toThrow(/--backend: the URL contains a password.*MANDATE_BACKEND/)
    const without = await resolveConfig({ env: {}, flags: { backend: 'postgres://app@h/db' }, cwd: '/' })
    expect(without.backend.value).toEqual({ type: 'postgres', url: 'postgres://app@h/db' })
  })

  it('may name the lease in a configuration file as well', () => {
    const { description, problems } = fromObject({ url: `${withLogin}&lease=5s` })
    expect(problems).toEqual([])
    expect(description).toEqual({ type: 'postgres', url: withLogin, leaseMs: 5000 })
  })

  it('warns about a misspelling of our parameters, but not about those of the client', async () => {
    const warningsOf = async (url: string): Promise<readonly string[]> => {
      const warnings: string[] = []
      const context = {
        onBackgroundFailure: () => undefined,
        warn: (text: string) => void warnings.push(text),
      }
      const backend = await backendFrom(parse(url), context)
      await backend.close()
      return warnings
    }
    const own =
      'sslmode=require&options=-c%20a=b&application_name=x&keepalives=1&ssl=true&family=4&keyPrefix=a'
    expect(await warningsOf(`postgres://h/db?${own}&lease=5s`)).toEqual([])
    expect(await warningsOf('postgres://h/db?tls-name=db&token-base=7')).toEqual([
      expect.stringContaining('for TLS write sslmode='),
      expect.stringContaining('a parameter of other backends'),
    ])
    expect(await warningsOf('postgres://h/db?a=1?lease=5s')).toEqual([expect.stringContaining('&lease=')])
    expect(await warningsOf('postgres://h/db?a=1&amp;prefix=shop')).toEqual([
      expect.stringContaining("write '&'"),
    ])
    expect(String(await warningsOf('postgres://h/db?password=a&amp;s3cr-t'))).not.toContain('s3cr-t')
    expect(parse('postgres://h/db?prefix=a&prefix=b')).toMatchObject({ prefix: 'a' })
    expect(await warningsOf('postgres://h/db?prefix=a&lease=5s&prefix=b&lease=5s')).toEqual([
      expect.stringContaining("'prefix' has several values"),
    ])
    await expect(warningsOf('local:///run/f?prefix=shop')).rejects.toThrow('no effect with local://')
    expect(await warningsOf('postgres://h/db?leaseMss=5000&Lease=5s&prefx=a')).toEqual([
      expect.stringMatching(/^'leaseMss' .*did you mean 'lease'/),
      expect.stringMatching(/^'Lease' .*did you mean 'lease'/),
      expect.stringMatching(/^'prefx' .*did you mean 'prefix'/),
    ])
    expect(await warningsOf('local:///run/billing?timeout=5s')).toEqual([
      expect.stringContaining("'timeout'"),
    ])
  })
})

it('hides all of a password with an unescaped &', () => {
  expect(printableUrl('postgres://u%3Ahunter2@h/a')).toBe('postgres://u%3A***@h/a')
  expect(printableUrl('postgres://h/a?password=x&y&user=u')).toBe('postgres://h/a?password=***&user=u')
})
