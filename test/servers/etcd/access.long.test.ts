/** The errors for etcd's refusals: users and their rights, certificates, addresses, leases, and old revisions. */
import { describe, expect, it, onTestFinished } from 'vitest'
import type { BackgroundFailure } from '../../../src/contract/backend.ts'
import { etcd, type EtcdOptions } from '../../../src/backends/etcd.ts'
import { isMandateError } from '../../../src/errors.ts'
import { createElection, type Election } from '../../../src/index.ts'
import { Stage, until } from '../../cli/processes.ts'
import { eventually, refusal } from '../../integration/loopback.ts'
import { pemsOf, selfSigned } from '../certificates.ts'
import { EtcdEnsemble, type EtcdOptions as ServerOptions } from '../etcd.ts'
import { FaultProxy } from '../proxy.ts'

async function start(options: ServerOptions = {}): Promise<EtcdEnsemble> {
  const servers = await EtcdEnsemble.start({ folder: 'memory', ...options })
  onTestFinished(() => servers.close())
  return servers
}

function candidate(
  options: EtcdOptions,
  name = 'billing',
): Election & { readonly failures: BackgroundFailure[] } {
  const failures: BackgroundFailure[] = []
  const onBackgroundFailure = (failure: BackgroundFailure): number => failures.push(failure)
  const backend = etcd({ ttlMs: 2000, onBackgroundFailure, ...options })
  onTestFinished(() => backend.close())
  return Object.assign(createElection({ name, backend, candidate: { id: 'a' } }), { failures })
}

describe('users', () => {
  async function withUsers(enable = ['auth enable']): Promise<EtcdEnsemble> {
    const servers = await start({ flags: { 'auth-token-ttl': '1' } })
    const commands = [
      'user add root:root-pass',
      'user grant-role root root',
      'role add app',
      'role grant-permission app --prefix=true readwrite billing/',
      'user add app:app-pass',
      'user grant-role app app',
      ...enable,
    ]
    for (const command of commands) await servers.etcdctl(...command.split(' '))
    return servers
  }

  /** Resolves when the present auth tokens have expired. Each use extends the life of a token. */
  async function tokensRunOut({ addresses: [address] }: EtcdEnsemble): Promise<void> {
    const ask = (path: string, body: object, authorization?: string) =>
      fetch(`http://${address}/v3/${path}`, {
        method: 'POST',
        body: JSON.stringify(body),
        headers: authorization === undefined ? {} : { authorization },
      })
    const given = Array.from({ length: 10 }, async () => {
      const answer = await ask('auth/authenticate', { name: 'app', password: 'app-pass' })
      return ((await answer.json()) as { readonly token: string }).token
    })
    const unused = await Promise.all(given)
    const key = Buffer.from('billing/x').toString('base64')
    const check = async (): Promise<true | undefined> =>
      (await ask('kv/range', { key }, unused.pop())).status === 401 ? true : undefined
    // Each read uses a token.
    await eventually('the tokens to run out', check, { everyMs: 1000 })
  }

  it('a user with the right to the prefix leads, and goes on when its auth token has run out', async () => {
    const servers = await withUsers()
    const { addresses: endpoints } = servers
    // Long enough for a machine that is busy with ten logins and their hashes.
    const election = candidate({ endpoints, user: 'app', password: 'app-pass', ttlMs: 20_000 })
    const leadership = await election.campaign()
    // The stream of renewals needs no token.
    await tokensRunOut(servers)
    expect(leadership.isValid()).toBe(true)
    expect(await leadership.proclaim({ version: '2' })).toBe('done')
    await leadership.resign()
    const again = await election.campaign()
    expect(again.token).toBeGreaterThan(leadership.token)
  })

  it('the log and doctor name the keys of a failure report that the role excludes', async () => {
    const servers = await withUsers()
    const stage = new Stage()
    onTestFinished(() => stage.close())
    stage.env = {
      MANDATE_BACKEND: `etcd://${servers.first.address}?user=app&ttl=20s`,
      MANDATE_ETCD_PASSWORD: 'app-pass',
    }
    const advice = 'read and write on billing.failure-report/'
    const { stdout } = await stage.finish(['doctor', 'billing'])
    expect(stdout).toMatch(/^failure report +ok +warning/m)
    expect(stdout).toContain(advice)
    const replica = stage.start(['run', 'billing', '--restart', 'always', '--', 'false'])
    await until(
      () => replica.stderr.includes(advice),
      'the advice',
      () => replica.stderr,
    )
    await servers.etcdctl(
      ...'--user root:root-pass role grant-permission app --prefix=true readwrite billing.failure-report/'.split(
        ' ',
      ),
    )
    expect((await stage.finish(['doctor', 'billing'])).stdout).not.toContain('failure report')
  })

  it('leader and candidate log in when access control is switched on under them', async () => {
    const servers = await withUsers([])
    const { addresses: endpoints } = servers
    const first = await candidate({ endpoints, user: 'app', password: 'app-pass' }).campaign()
    const backend = etcd({ endpoints, user: 'app', password: 'app-pass', ttlMs: 2000 })
    onTestFinished(() => backend.close())
    const second = createElection({ name: 'billing', backend, candidate: { id: 'b' } }).campaign()
    await eventually('the second to stand', async () => {
      const keys = await servers.etcdctl('get', '--prefix', 'billing/', '--keys-only')
      return keys.split('\n').filter((key) => key !== '').length === 2 ? true : undefined
    })
    await servers.etcdctl('auth', 'enable')
    await first.resign()
    expect((await second).token).toBeGreaterThan(first.token)
  })

  it('one login serves all elections of a process when the auth token has run out', async () => {
    const servers = await withUsers()
    const { addresses: endpoints } = servers
    const backend = etcd({ endpoints, user: 'root', password: 'root-pass', ttlMs: 20_000 })
    onTestFinished(() => backend.close())
    const names = Array.from({ length: 20 }, (_, index) => `many-${index}`)
    const led = await Promise.all(names.map((name) => createElection({ name, backend }).campaign()))
    const logins = async (): Promise<number> => {
      const text = await (await fetch(`http://${endpoints[0]}/metrics`)).text()
      return Number(/grpc_server_started_total\{grpc_method="Authenticate"[^}]*\} (\d+)/.exec(text)?.[1])
    }
    await tokensRunOut(servers)
    const before = await logins()
    await Promise.all(led.map((leadership) => leadership.proclaim({ at: 'new' })))
    // There is no login if the watches have requested a new token meanwhile.
    expect((await logins()) - before).toBeLessThanOrEqual(1)
  })

  it('a leader that loses its right blocks the election for its lease at most', async () => {
    const servers = await withUsers()
    const { addresses: endpoints } = servers
    const leadership = await candidate({ endpoints, user: 'app', password: 'app-pass' }).campaign()
    const backend = etcd({ endpoints, user: 'root', password: 'root-pass', ttlMs: 2000 })
    onTestFinished(() => backend.close())
    const rival = createElection({ name: 'billing', backend, candidate: { id: 'b' } })
    const root = ['--user', 'root:root-pass']
    await servers.etcdctl(...root, ...'role revoke-permission app --prefix=true billing/'.split(' '))
    await servers.etcdctl(...root, ...'role grant-permission app --prefix=true read billing/'.split(' '))
    await leadership.resign()
    const next = await rival.campaign({ signal: AbortSignal.timeout(12_000) })
    expect(next.token).toBeGreaterThan(leadership.token)
  })

  it('a candidacy without the right to its keys does not affect the other leaderships of the process', async () => {
    const { addresses: endpoints } = await withUsers()
    const backend = etcd({ endpoints, user: 'app', password: 'app-pass', ttlMs: 5000 })
    onTestFinished(() => backend.close())
    const leadership = await createElection({ name: 'billing', backend }).campaign()
    const forbidden = createElection({ name: 'payroll', backend })
    expect((await refusal(() => forbidden.campaign())).code).toBe('FORBIDDEN')
    // The second campaign begins after the release of the first one.
    expect((await refusal(() => forbidden.campaign())).code).toBe('FORBIDDEN')
    expect(leadership.isValid()).toBe(true)
  })

  it('a waiting candidate is notified, although the auth token of its watches has expired', async () => {
    const servers = await withUsers()
    const { addresses: endpoints } = servers
    const stands = (id: string): Election => {
      const options = { endpoints, user: 'app', password: 'app-pass', ttlMs: 20_000 }
      const backend = etcd({ ...options, onBackgroundFailure: () => undefined })
      onTestFinished(() => backend.close())
      return createElection({ name: 'billing', backend, candidate: { id } })
    }
    const standing = (count: number): Promise<unknown> =>
      eventually(`${count} to stand`, async () => {
        const root = ['--user', 'root:root-pass']
        const keys = await servers.etcdctl(...root, 'get', '--prefix', 'billing/', '--keys-only')
        return keys.split('\n').filter((key) => key !== '').length === count ? true : undefined
      })
    const leadership = await stands('a').campaign()
    const abort = new AbortController()
    const second = stands('b').campaign({ signal: abort.signal })
    await standing(2)
    const third = stands('c').campaign()
    await standing(3)
    await tokensRunOut(servers)
    abort.abort()
    expect((await refusal(() => second)).code).toBe('CANCELLED')
    await standing(2)
    await leadership.resign()
    expect((await third).isValid()).toBe(true)
  })

  it('a missing user, a wrong password and a missing right cause different errors', async () => {
    const { addresses: endpoints } = await withUsers()
    const nobody = await refusal(() => candidate({ endpoints }).campaign())
    expect([nobody.code, nobody.message]).toEqual([
      'UNAUTHORIZED',
      expect.stringContaining('`user` and `password`'),
    ])
    const wrong = await refusal(() => candidate({ endpoints, user: 'app', password: 'x' }).campaign())
    expect(wrong.code).toBe('UNAUTHORIZED')
    expect(wrong.message).not.toContain('app-pass')
    const elsewhere = await refusal(() =>
      candidate({ endpoints, user: 'app', password: 'app-pass' }, 'other').campaign(),
    )
    expect([elsewhere.code, elsewhere.message]).toEqual(['FORBIDDEN', expect.stringContaining('grant')])
  })

  it('a user is ignored if the servers have access control disabled', async () => {
    const { addresses: endpoints } = await start()
    await candidate({ endpoints, user: 'app', password: 'x' }).campaign()
  })
})

describe('TLS', () => {
  it('servers are checked by their authority, and accept clients with a certificate', async () => {
    // Both certificates are signed by themselves, so each is its own authority.
    const plain = await start()
    const [server, client] = [selfSigned(plain.folder, 'server'), selfSigned(plain.folder, 'client')]
    const flags = {
      'cert-file': server.cert,
      'key-file': server.key,
      'client-cert-auth': 'true',
      'trusted-ca-file': client.cert,
    }
    const servers = await start({ scheme: 'https', flags })
    const pems = ['--cacert', server.cert, '--cert', client.cert, '--key', client.key]
    await eventually('the servers', () =>
      servers.etcdctl(...pems, 'endpoint', 'health').then(
        () => true as const,
        () => undefined,
      ),
    )
    const { addresses: endpoints } = servers
    const tls = pemsOf(client, server)
    const leadership = await candidate({ endpoints, tls }).campaign()
    expect(leadership.isValid()).toBe(true)

    const bare = await refusal(() => candidate({ endpoints, tls: { ca: tls.ca } }).campaign())
    expect(bare.code).toBe('BACKEND_UNAVAILABLE')
    const distrusting = await refusal(() => candidate({ endpoints, tls: true }).campaign())
    expect([distrusting.code, distrusting.message]).toEqual([
      'BACKEND_UNAVAILABLE',
      expect.stringMatching(/self.signed/),
    ])
  })
})

describe('addresses', () => {
  it('a working address is found among others', async () => {
    const { addresses: endpoints } = await start()
    const hole = await FaultProxy.to(1)
    hole.blackHole()
    onTestFinished(() => hole.close())
    const election = candidate({ endpoints: ['127.0.0.1:1', hole.address, ...endpoints] })
    expect((await election.campaign()).isValid()).toBe(true)
  })

  it('reads with a short time limit leave an address that hangs', async () => {
    const [server = ''] = (await start()).addresses
    const proxies = [await FaultProxy.to(server), await FaultProxy.to(server)]
    for (const proxy of proxies) onTestFinished(() => proxy.close())
    const election = candidate({ endpoints: proxies.map(({ address }) => address), ttlMs: 5000 })
    await election.current()
    proxies.find(({ connections }) => connections > 0)!.blackHole()
    const read = () => election.current({ signal: AbortSignal.timeout(1000) }).catch(() => undefined)
    expect(await eventually('an answer', read)).toMatchObject({ type: 'vacant' })
  })

  it('without a working address there is an error in limited time, with the reason for each', async () => {
    const since = performance.now()
    const error = await refusal(() =>
      candidate({ endpoints: ['127.0.0.1:1', 'http://127.0.0.1:2'] }).campaign(),
    )
    expect(error.code).toBe('BACKEND_UNAVAILABLE')
    expect(error.message).toMatch(/http:\/\/127\.0\.0\.1:1 \(.*ECONNREFUSED/)
    expect(error.message).toContain('http://127.0.0.1:2 (')
    expect(performance.now() - since).toBeLessThan(15_000)
  })

  it('a server that is not etcd causes an error', async () => {
    const { createServer } = await import('node:http2')
    const server = createServer((_request, response) => response.writeHead(404).end())
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    onTestFinished(() => new Promise((resolve) => server.close(() => resolve())))
    const { port } = server.address() as { port: number }
    const error = await refusal(() => candidate({ endpoints: [`127.0.0.1:${port}`] }).campaign())
    expect(['PROTOCOL_ERROR', 'BACKEND_UNAVAILABLE']).toContain(error.code)
  })

  it('all wrong options are listed in one error, without the password', async () => {
    const error = await refusal(() =>
      etcd({
        endpoints: ['ftp://x'],
        ttlMs: 5,
        password: 'hunter2',
        prefix: 'a/',
        layout: 'java' as never,
        other: 1,
      } as EtcdOptions),
    )
    for (const part of [
      'ftp://x',
      'ttlMs is 5',
      'user is absent',
      'prefix is',
      "'go' or 'etcd3'",
      "unknown option 'other'",
    ])
      expect(error.message).toContain(part)
    expect(error.message).not.toContain('hunter2')
  })
})

it('a lease that the servers raise is reported once, and the granted lease counts', async () => {
  const { addresses: endpoints } = await start({ heartbeatMs: 200, electionMs: 2000 })
  const election = candidate({ endpoints, ttlMs: 1000 })
  const leadership = await election.campaign()
  expect(leadership.remainingMs()).toBeGreaterThan(2000)
  const reported = election.failures
    .map(({ error }) => String(error))
    .filter((text) => text.includes('grants leases'))
  expect(reported).toHaveLength(1)
})

it('an observer sees the newest leader, even if the store has compacted the events that it missed', async () => {
  const servers = await start()
  const proxy = await FaultProxy.to(servers.addresses[0] ?? '')
  onTestFinished(() => proxy.close())
  const watcher = candidate({ endpoints: [proxy.address] })
  const seen: string[] = []
  const abort = new AbortController()
  onTestFinished(() => abort.abort())
  void (async () => {
    for await (const state of watcher.observe({ signal: abort.signal }))
      seen.push(state.type === 'led' ? state.leader.id : state.type)
  })().catch(() => undefined)
  await eventually('the vacancy', () => seen[0])
  proxy.blackHole()
  const [, lease = ''] = (await servers.etcdctl('lease', 'grant', '600')).split(' ')
  for (let turn = 0; turn < 20; turn++)
    await servers.etcdctl('put', '--lease', lease, 'billing/1', `leader-${turn}`)
  const { header } = await servers.members[0]!.status()
  await servers.etcdctl('compact', header.revision)
  await eventually('the loss of contact', () => seen.includes('unknown') || undefined)
  await proxy.heal({ held: 'drop' })
  await eventually('the newest leader', () => seen.at(-1) === 'leader-19' || undefined)
})

it('endpoints of two clusters are refused: no leadership continues on the second one', async () => {
  const [first, second] = [await start(), await start()]
  const election = candidate({ endpoints: [...first.addresses, ...second.addresses] })
  const leadership = await election.campaign()
  const { header } = await first.members[0]!.status()
  const used = header.cluster_id === leadership.tokenScope ? first : second
  await used.members[0]?.kill()
  expect(await leadership.lost).toBe('expired')
  // The session lives for two leases more, and a new one would be refused at once.
  const again = await refusal(() => election.campaign({ signal: AbortSignal.timeout(1000) }))
  expect(again.code).toBe('CANCELLED')
  await eventually('the report', () =>
    election.failures.find(({ error }) => isMandateError(error, 'CLUSTER_MISMATCH')),
  )
})

it('a key that another program overwrites is removed, so that it does not block the election', async () => {
  const servers = await start()
  const election = candidate({ endpoints: servers.addresses })
  const leadership = await election.campaign()
  const key = await servers.etcdctl('get', '--prefix', 'billing/', '--keys-only')
  await servers.etcdctl('put', key.trim(), 'operator')
  expect(await leadership.lost).toBe('revoked')
  const again = await election.campaign()
  expect(again.token).toBeGreaterThan(leadership.token)
})

it('a key without a lease, which never expires, is reported', async () => {
  const servers = await start()
  await servers.etcdctl('put', 'billing/config', 'x')
  const election = candidate({ endpoints: servers.addresses })
  const leadership = election.campaign()
  await eventually('the report', () => election.failures[0])
  expect(election.failures.map(({ error }) => String(error))).toEqual([
    expect.stringContaining("the key 'billing/config' has no lease"),
  ])
  await expect(election.current()).rejects.toThrow("the key 'billing/config' has no lease")
  await servers.etcdctl('del', 'billing/config')
  expect((await leadership).isValid()).toBe(true)
})
