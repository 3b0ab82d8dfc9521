import { describe, expect, test } from 'vitest'
import { fromObject, parse, problemsOf } from '../../test/support/backend-descriptions.ts'

describe('raft URLs', () => {
  test('parses peers, self and the data directory', () => {
    const url = 'raft://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403?self=a&data=./data/a'
    expect(parse(url)).toEqual({
      type: 'raft',
      peers: { a: '127.0.0.1:7401', b: '127.0.0.1:7402', c: '127.0.0.1:7403' },
      self: 'a',
      dataDir: '/base/data/a',
    })
  })

  test('without self it describes a client', () => {
    expect(parse('raft://a@h1:1,b@h2:2')).toEqual({ type: 'raft', peers: { a: 'h1:1', b: 'h2:2' } })
  })

  test('a cluster may be named, and its tokens start at a base', () => {
    expect(parse('raft://a@h:1?cluster=blue&token-base=900')).toMatchObject({
      cluster: 'blue',
      tokenBase: '900',
    })
    expect(problemsOf('raft://a@h:1?token-base=-1')).toContain("token-base is '-1'")
    expect(problemsOf('raft://a@h:1?token-base=1e9')).toContain('a whole number')
  })

  test('replicas may find each other in place of a list of peers', () => {
    const url = 'raft://?discover=dns:billing-peers:7401&expect=3&bootstrap=manual'
    expect(parse(url)).toEqual({
      type: 'raft',
      peers: {},
      discover: 'dns:billing-peers:7401',
      expect: 3,
      bootstrap: 'manual',
    })
    expect(problemsOf('raft://a@h:1?discover=h:1')).toContain('leave out one of the two')
    expect(problemsOf('raft://a@h:1?expect=3')).toContain('expect needs discover=…')
    expect(problemsOf('raft://?discover=h:1&expect=3.5')).toContain("expect is '3.5': write a whole number")
    expect(problemsOf('paxos://?discover=h:1')).toContain('discover belongs to raft://')
  })

  test('listen needs no host, but a port', () => {
    expect(parse('raft://?discover=dns:peers:7401&expect=3&listen=:7401')).toMatchObject({ listen: ':7401' })
    for (const listen of [':', ':0', '::7401'])
      expect(problemsOf(`raft://a@h:7401?listen=${listen}`)).toContain('listen is not an address')
  })

  test('IPv6 is written in brackets, in peers and in listen', () => {
    expect(parse('raft://a@[::1]:7401,b@[fe80::2]:7402?listen=[::]:7401')).toEqual({
      type: 'raft',
      peers: { a: '[::1]:7401', b: '[fe80::2]:7402' },
      listen: '[::]:7401',
    })
    expect(problemsOf('raft://a@::1:7401')).toContain('address 1 ')
    expect(problemsOf('raft://a@[::zz]:7401')).toContain('address 1 ')
  })

  test('values and ids are percent-decoded', () => {
    expect(parse('raft://a%2Cb@h:1?data=%2Fvar%2Fmy%20data')).toMatchObject({
      peers: { 'a,b': 'h:1' },
      dataDir: '/var/my data',
    })
    expect(problemsOf('raft://a@h:1?data=50%')).toContain('write % as %25')
  })

  test('timing is a preset, numbers, or both', () => {
    expect(parse('raft://a@h:1?timing=fast')).toMatchObject({ timing: { preset: 'fast' } })
    expect(parse('raft://a@h:1?timing=calm&heartbeat=50ms&election-timeout=150ms-300ms')).toMatchObject({
      timing: { preset: 'calm', heartbeatMs: 50, electionTimeoutMs: [150, 300] },
    })
  })

  test('a duration without a unit is refused, with two suggestions', () => {
    expect(problemsOf('raft://a@h:1?heartbeat=50')).toContain("'50' has no unit: write 50ms or 50s")
  })

  test('all problems are reported together, with a suggestion for a misspelt key', () => {
    const message = problemsOf(
      'raft://a@h1,h2:7402,a@h3:7403?sefl=a&timing=slow&heartbeat=3&insecure=yes&insecure=no',
    )
    expect(message).toContain("'h1' has no port")
    expect(message).toContain("'h2:7402' has no id")
    expect(message).toContain("unknown key 'sefl'; did you mean 'self'?")
    expect(message).toContain("timing is 'slow': use fast or default or calm")
    expect(message).toContain("'3' has no unit")
    expect(message).toContain("'insecure' is given twice")
  })

  test('a key behind a second question mark is not swallowed by the value before it', () => {
    expect(problemsOf('raft://a@h:1?cluster=x?secret-file=s')).toContain('join parameters with &')
  })

  test('self must be one of the peers, not a property that every object has', () => {
    expect(problemsOf('raft://a@h:1?self=b')).toContain(
      "self is 'b', which is not one of the peers. Known: a",
    )
    expect(problemsOf('raft://a@h:1?self=constructor')).toContain('not one of the peers')
  })

  test('one address cannot be two peers, and one id cannot have two addresses', () => {
    expect(problemsOf('raft://a@h:1,b@h:1')).toContain("'a' and 'b' have the same address h:1")
    expect(problemsOf('raft://a@h:1,a@h:2')).toContain("'a' is given twice")
  })

  test.each([
    ['raft://', 'names no peer'],
    ['raft://a@h:1,,b@h:2', 'address 2 '],
    ['raft://@h:1', 'address 1 '],
    ['raft://a@h:0', 'address 1 '],
    ['raft://a@h:70000', 'address 1 '],
    ['raft://a@h:x', 'address 1 '],
    ['raft://a@ho st:1', 'address 1 '],
    ['raft://a=h:1', 'address 1 '],
    ['raft://a@h:1/prefix', 'has no path'],
    ['raft://a@h:1?insecure', 'write key=value'],
    ['raft://a@h:1?data=', 'data is empty'],
    ['raft://a@h:1#b', "'#'"],
    ['raft:/a@h:1', 'not a URL'],
    ['a@h:1', 'not a URL'],
    ['', 'not a URL'],
    ['k8s://https://127.0.0.1:6443', 'write k8s://NAMESPACE'],
    ['$DATABASE_URL', 'not a URL'],
    ['couchdb://h:1', "Unknown backend 'couchdb'. Use one of: raft,"],
    ['memory://x', 'no peers'],
    ['memory://?x=1', "unknown key 'x'; there are no keys"],
  ])('%s is refused', (url, problem) => {
    expect(problemsOf(url)).toContain(problem)
  })
})

describe('URLs as people paste them', () => {
  const expected = { type: 'raft', peers: { a: 'h:1', b: 'h:2', c: 'h:3' } }
  test.each([
    'raft://a@h:1, b@h:2, c@h:3',
    'raft://a@h:1,\n  b@h:2,\n  c@h:3 ',
    'RAFT://a@h:1 ,b@h:2\t,c@h:3',
  ])('blanks and line breaks beside commas do not belong to ids: %j', (url) =>
    expect(parse(url)).toEqual(expected),
  )

  test('a line break behind the last key does not belong to it', () => {
    expect(parse('raft://a@h:1?self=a\n')).toMatchObject({ self: 'a' })
  })

  test.each([
    ['etcd://http://127.0.0.1:2379', 'address 1 '],
    ['etcd://https://h:2379,https://i:2379/x', 'address 1 '],
    ['etcd://h:1,etcd://h:2', 'address 2 '],
    ['raft://a@http://h:1', 'address 1 '],
    ['"raft://a@h:1"', 'not a URL'],
    ['raft://a@h:1;b@h:2', 'address 1 '],
    ['raft://a@h:1 b@h:2', 'address 1 '],
  ])('%s is refused with the position of the mistake', (url, problem) =>
    expect(problemsOf(url)).toContain(problem),
  )
})

describe('secrets', () => {
  test.each(['raft://a:hunter2@h:1', 'etcd://root:hunter2@h1,h2', 'raft://x@y:hunter2@h:1'])(
    '%s is refused, and the message does not repeat the password',
    (url) => {
      const message = problemsOf(url)
      expect(message).toMatch(/user:password@ is refused|address 1 /)
      expect(message).not.toContain('hunter2')
    },
  )

  test.each(['password', 'secret', 'token', 'auth', 'api-key'])('the key %s is refused', (key) => {
    const message = problemsOf(`raft://a@h:1?${key}=hunter2`)
    expect(message).toContain(`'${key}' is a secret`)
    expect(message).not.toContain('hunter2')
  })
})

test('quorum=false selects the classic bully, quorum=true is the default, and other engines refuse both', () => {
  expect(parse('bully://a@h:1?quorum=false')).toMatchObject({ type: 'bully', quorum: false })
  expect(parse('bully://a@h:1?quorum=true')).not.toHaveProperty('quorum')
  expect(problemsOf('raft://a@h:1?quorum=false')).toContain('quorum belongs to bully, not to raft')
  expect(problemsOf('bully://a@h:1?quorum=maybe')).toContain("quorum: 'maybe' is neither true nor false")
  expect(problemsOf('bully://a@h:1?quorum=false&token-base=7')).toContain('without one there are no tokens')
})

test.each([undefined, null])('a backend in a file is refused if its type is %s', (type) => {
  expect(fromObject({ type }).problems).toEqual([expect.stringContaining("it has no 'type'")])
})

test('a variable in place of a URL is named as the cause', () => {
  expect(problemsOf('${DATABASE_URL}')).toContain('does not expand variables')
  expect(String(fromObject({ type: 'postgres', url: '${DATABASE_URL}' }).problems)).toContain(
    'does not expand variables',
  )
})
