import { describe, expect, test } from 'vitest'
import { hasLogin, hideSecrets, isSecretName } from './secrets.ts'
import { printableUrl } from './database-url.ts'

describe('names of secrets', () => {
  test.each([
    'password',
    'passwd',
    'auth',
    'authToken',
    'api-key',
    'apiKey',
    'DB_PASSWORD',
    'PGPASSWORD',
    'sslpassword',
    'privateKey',
    'client_secret',
    'accessKeyId',
    'AccountKey',
  ])('%s is a secret', (name) => expect(isSecretName(name)).toBe(true))

  test.each([
    'tokenBase',
    'token-base',
    'secretFile',
    'httpTokenFile',
    'httpOperatorTokenFile',
    'tokenScope',
    'author',
    'compass',
    'key',
  ])('%s is not a secret', (name) => expect(isSecretName(name)).toBe(false))
})

describe('secrets in a text', () => {
  test.each([
    ['postgres://app:hunter2@db/x', 'postgres://app:***@db/x'],
    ["cannot reach 'redis://:hunter2@r:6379/0'", "cannot reach 'redis://:***@r:6379/0'"],
    ['postgres://app@server:hunter2@db:5432/x', 'postgres://app@server:***@db:5432/x'],
    [`at 'mysql://me@a.example:it's"so@db/x': no`, "at 'mysql://me@a.example:***@db/x': no"],
    ['{"url":"mysql://app:hunter2@db","by":"a@b"}', '{"url":"mysql://app:***@db","by":"a@b"}'],
    ["url='redis://r:6379',password='p@ssw0rd'", "url='redis://r:6379',password='***'"],
    ['mysql://app@db:3306;password=p@ssw0rd', 'mysql://app@db:3306;password=***'],
    ['postgres://app:hunter2,x://y@db/x', 'postgres://app:***@db/x'],
    ['redis://r?password=p@ssw0rd', 'redis://r?password=***'],
    ['redis://r?password=@ssw0rd', 'redis://r?password=***'],
    ['etcd://root:a/b@c?d@127.0.0.1:2379', 'etcd://root:***@127.0.0.1:2379'],
    ['https://h/x?user=a&access_token=abc&page=2', 'https://h/x?user=a&access_token=***&page=2'],
    ['https://h/c?sp=rw&sig=a%2Bb', 'https://h/c?sp=rw&sig=***'],
    ['Endpoint=h;SharedAccessSignature=sv=1&sig=abc', 'Endpoint=h;SharedAccessSignature=***&sig=***'],
    ['host=db user=app password=hunter2 port=5432', 'host=db user=app password=*** port=5432'],
    ['{"user":"a","password":"hunter2"}', '{"user":"a","password":"***"}'],
    ["{ apiKey: 'hunter2', ttl: 5 }", "{ apiKey: '***', ttl: 5 }"],
    [`acl is 'digest:cn=a,ou=b:hu"nt'er 2': use open`, "acl is 'digest:cn=a,ou=b:***': use open"],
    [
      '{"acl":"digest:app:hunter2","servers":"digest:2181,b:2181"}',
      '{"acl":"digest:app:***","servers":"digest:2181,b:2181"}',
    ],
    ['{"a":"digest:app","acl":"digest:a:hun\\"}ter2"}', '{"a":"digest:app","acl":"digest:a:***"}'],
    ["acl is 'digest:app:hunter2'", "acl is 'digest:app:***'"],
    ["PGPASSWORD='#a b&c;d' psql", "PGPASSWORD='***' psql"],
    [String.raw`{"password":"a\",b","user":"a"}`, '{"password":"***","user":"a"}'],
    ['password="cut off\nnext line', 'password="***\nnext line'],
    [String.raw`password='a\' secret='hunter2'`, "password='***'***'"],
    ["'h?password=', and password='hunter2'", "'h?password=', and password='***'"],
    ["cannot read 'h?password=': write a value", "cannot read 'h?password=': write a value"],
    [`password=' "it''s' user=a`, "password='***' user=a"],
    [String.raw`password=\"a b\" user=a`, String.raw`password=\"***\" user=a`],
    ['exited with 1: password=hunter2', 'exited with 1: password=***'],
    ['options=password=hunter2, dsn="secret=a=b"', 'options=password=***, dsn="secret=***"'],
    ["curl -H 'Authorization: Bearer 0123456789abcdef' h", "curl -H 'Authorization: Bearer ***' h"],
  ])('%s', (text, shown) => expect(hideSecrets(text)).toBe(shown))

  // Much of what we print is untrusted. With an algorithm that takes quadratic time, this test would time out.
  test.each(['a', 'a://x:', '"name":', 'bearer ', 'a='])('a long text is read to its end: %s…', (part) => {
    const text = part.repeat(100_000 / part.length)
    expect(hideSecrets(`${text} redis://:hunter2@r`)).toBe(`${text} redis://:***@r`)
  })

  test('hides the value of a secret environment variable', () => {
    const env = { CONSUL_HTTP_TOKEN: '0123456789\n', MANDATE_ETCD_PASSWORD: 'a' }
    expect(hideSecrets('a bad token: 0123456789', env)).toBe('a bad token: ***')
  })

  test.each([
    'raft://a@127.0.0.1:7401,b@127.0.0.1:7402?token-base=1000',
    'raft://127.0.0.1:7401,b@127.0.0.1:7402',
    'etcd://h1:2379,h2:2379/team@work',
    'http://[::1]:8500/x@y',
    'raft://a@h:port;b@h:7402',
    'postgres://app@db:5432/x?role=a@b',
    'Basic authentication is required',
    'handed over to b, token: 5 leads',
    '{"election":"billing","token":"42"}, as --if-token=42 says',
    'no answer from a at 127.0.0.1:7401 (connect ECONNREFUSED)',
  ])('hides nothing in %s', (text) => {
    expect(hideSecrets(text)).toBe(text)
    expect(hasLogin(text)).toBe(false)
  })
})

describe('secrets in the URL of a database', () => {
  test.each(['correct horse battery', "it's", 'a"b', '1,a', 'a@b', 'a:b'])(
    'hides the password %s',
    (password) => {
      for (const user of ['app', 'admin@server', ''])
        expect(printableUrl(`postgres://${user}:${password}@db:5432/x?lease=5s`)).toBe(
          `postgres://${user}:***@db:5432/x?lease=5s`,
        )
    },
  )

  test('hides secret values in the query', () => {
    expect(printableUrl("postgres://db/x?sslpassword=a b&user=app&password=a;b'c")).toBe(
      'postgres://db/x?sslpassword=***&user=app&password=***',
    )
  })

  test.each(['{"passphrase":"a b"}', encodeURIComponent('{"cert":"c","key":"k"}')])('ssl=%s', (ssl) => {
    expect(printableUrl(`mysql://db/x?ssl=${ssl}&lease=5s`)).toBe('mysql://db/x?ssl=***&lease=5s')
  })

  test.each([
    'mysql://db/x?ssl={"verifyIdentity":true,"ca":"MIIkey"}',
    'postgres://admin@server@db:5432/x',
    'mysql://db:3306/x?ssl-mode=x&user=a@b',
    'redis://[::1]:6379',
    'redis://cache/0?name=a@b',
    'local:///run/a:b@c',
  ])('hides nothing in %s', (url) => expect(printableUrl(url)).toBe(url))
})

test('hides a Redis login without a colon, because it may be the password', () => {
  expect(printableUrl('redis://hunter2@cache:6379')).toBe('redis://***@cache:6379')
})

test.each([
  ['db:5432/shop?role=a@b&password=hun@ter22', 'db:5432/shop?role=a@b&password=***'],
  ['db/shop?options=-c%20password%3Dhunter2', 'db/shop?options=***'],
  ['db:5432?role=a@b&password=hun@ter22', 'db:5432?role=a@b&password=***'],
  ['db:5432?sslcert=/opt/pg@16/c.pem', 'db:5432?sslcert=/opt/pg@16/c.pem'],
])('hides each password of %s', (url, shown) => {
  expect(printableUrl(`postgres://${url}`)).toBe(`postgres://${shown}`)
})

test.each(['2024#a', '12/a', "it's#a", 'a?b', '126?3NMq=IlQ', '?a=b&c', '12?a=b@c', '4#j?a=b'])(
  'shows only the scheme if the password %s makes the URL ambiguous',
  (password) => {
    for (const user of ['app', 'admin@server', ''])
      expect(printableUrl(`postgres://${user}:${password}@db:5432/x?lease=5s`)).toBe('postgres://***')
  },
)

test.each([
  'redis://hun/ter2=@cache',
  'redis://hun?ter2@cache',
  'postgres://app:hunter',
  'postgres://app:12?a=b@db/shop?password=se@cret99',
  'postgres://app:12?a=b@[::1]:5432/shop',
  'postgres://app:12?a=b@/shop?host=/run',
])('shows only the scheme of %s', (url) => expect(printableUrl(url)).toBe(`${url.split(':')[0]}://***`))

test.each(['my-app', 'postgres.abcd', 'mysql//app', 'me@server', '', ' app'])(
  'the password after %j is hidden in a URL without a scheme',
  (start) => expect(printableUrl(`${start}:hunter22@db:3306/shop`)).toBe('***'),
)
