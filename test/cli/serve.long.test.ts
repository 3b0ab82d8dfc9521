import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { answers, get, led } from './ask.ts'
import type { Got } from './ask.ts'
import { Cluster, peerIds } from './cluster.ts'
import { Stage, until } from './processes.ts'
import type { Mandate } from './processes.ts'

let stage: Stage
beforeEach(() => void (stage = new Stage()))
afterEach(() => stage.close())

const token = '0123456789abcdef0123456789abcdef'
const inMemory = { MANDATE_BACKEND: 'memory://' }
const anyPort = ['--http', '127.0.0.1:0', '--json']
/** A lease that a busy machine does not end. */
const longLease = ['--lease', '30s']

/** Its address, from stdout. */
async function urlOf(serve: Mandate): Promise<string> {
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const line = JSON.parse(serve.stdout.split('\n')[0] ?? '') as { readonly url: string }
  return line.url
}

const tokenOf = ({ text }: Got): bigint =>
  BigInt((JSON.parse(text) as { candidate: { token: string } }).candidate.token)

describe('mandate serve', () => {
  test('warns at its start that it competes with `mandate run`, and names the option that only observes', async () => {
    const serve = stage.start(['serve', "the job's", ...anyPort], inMemory)
    await urlOf(serve)
    const reported = "`mandate run 'the job'\\''s'` runs nowhere; to watch without campaigning, add --observe"
    await until(
      () => serve.stderr.includes(reported),
      reported,
      () => serve.stderr,
    )
  })

  test('on one machine, is not followed while a permit outlives its process', async () => {
    const env = { MANDATE_BACKEND: `local://${stage.folder}/f` }
    const args = ['serve', 'billing', ...anyPort, '--lease', '4s', '--valid-for', '2s']
    const first = stage.start(args, env)
    const url = await urlOf(first)
    await answers(first, url, '/leader', led)
    const second = stage.start(args, env)
    const secondUrl = await urlOf(second)
    const askedAt = performance.now()
    const permit = JSON.parse((await answers(first, url, '/leader', led)).text) as {
      candidate: { validForMs: number }
    }
    first.kill('SIGKILL')
    await answers(second, secondUrl, '/leader', led)
    expect(performance.now() - askedAt).toBeGreaterThan(permit.candidate.validForMs)
  })

  test('reports its leadership in answers, events and metrics, and releases it on SIGTERM', async () => {
    const args = ['serve', 'billing', ...anyPort, ...longLease, '--id', 'me', '--log-format', 'json']
    const serve = stage.start(args, inMemory)
    const url = await urlOf(serve)
    const leader = await answers(serve, url, '/leader', led)
    const body = JSON.parse(leader.text) as { candidate: { validForMs: number } }
    expect(body).toMatchObject({
      election: 'billing',
      state: 'led',
      leader: { id: 'me' },
      candidate: { leads: true },
    })
    expect(body.candidate.validForMs).toBeLessThanOrEqual(1000)
    expect((await get(url, '/v1/elections/billing')).text).toContain('"leads":true')
    expect((await get(url, '/livez')).text).toBe('ok\n')
    expect((await get(url, '/readyz')).text).toBe('ok\n')
    const metrics = (await get(url, '/metrics')).text
    expect(metrics).toContain('leader_election_master_status{name="billing"} 1\n')
    expect(metrics).toContain('leader_election_slowpath_total{name="billing"} 0\n')
    expect(metrics).toContain('mandate_elections_won_total{election="billing"} 1\n')
    expect(metrics).toMatch(/mandate_http_requests_total\{route="\/leader",code="200"\} [1-9]/)
    const stream = await fetch(`${url}/v1/elections/billing/events`)
    const events = new Response(stream.body).text()
    serve.kill('SIGTERM')
    expect(await events).toMatch(/"leads":true[\s\S]*"leads":false/)
    expect(await serve.ended).toBe(0)
    expect(serve.events('elected')).toMatchObject([{ id: 'me', election: 'billing' }])
    expect(serve.events('resigned')).toHaveLength(1)
    expect(serve.events().at(-1)).toMatchObject({ event: 'exited', exitCode: 0, reason: 'mandate' })
  })

  test('after a pause longer than its lease, waiting requests do not get the old leadership', async () => {
    const config = stage.scripted({})
    const serve = stage.start(['serve', 'billing', ...anyPort, '--config', config, '--log-format', 'json'])
    const url = await urlOf(serve)
    const first = await answers(serve, url, '/leader', led)
    const leaseMs = 1000
    serve.kill('SIGSTOP')
    const stoppedAt = performance.now()
    const asked = get(url, '/leader')
    // Its last renewal has expired by then.
    await until(() => performance.now() - stoppedAt > leaseMs, 'the end of its lease')
    serve.kill('SIGCONT')
    // On a busy machine it may win again before it reads the request.
    const answer = await asked
    if (answer.status !== 503) expect(tokenOf(answer)).toBeGreaterThan(tokenOf(first))
    await until(
      () => serve.events('lost').length > 0,
      'the loss',
      () => serve.stderr,
    )
    await answers(serve, url, '/leader', led)
  })

  test('a fatal error is a line of its JSON log', async () => {
    const args = ['serve', 'billing', '--backend', 'nonsense://', '--log-format', 'json']
    const { code, stderr } = await stage.finish(args)
    expect(code).toBe(78)
    expect(JSON.parse(stderr)).toMatchObject({ event: 'exited', exitCode: 78, election: 'billing' })
  })

  test('a fatal error is JSON if the configuration file chooses that format', async () => {
    const config = join(stage.folder, 'mandate.json')
    writeFileSync(config, JSON.stringify({ log: { format: 'json' }, backend: 'memory://' }))
    const { code, stderr } = await stage.finish(['serve', '--config', config, '--valid-for', '0s', 'billing'])
    expect(code).toBe(78)
    expect(JSON.parse(stderr)).toMatchObject({
      exitCode: 78,
      election: 'billing',
      msg: expect.stringContaining('valid-for is 0'),
    })
  })

  test('reports a loss at once, and campaigns again', async () => {
    const loss = join(stage.folder, 'lose')
    const config = stage.scripted({ loseOnFile: loss })
    const serve = stage.start(['serve', 'billing', ...anyPort, '--config', config, '--log-format', 'json'])
    const url = await urlOf(serve)
    const first = await answers(serve, url, '/leader', led)
    writeFileSync(loss, '')
    await until(
      () => serve.events('lost').length > 0,
      'the loss',
      () => serve.stderr,
    )
    const again = await answers(serve, url, '/leader', led)
    expect(tokenOf(again)).toBeGreaterThan(tokenOf(first))
    const metrics = (await get(url, '/metrics')).text
    expect(metrics).toContain('mandate_leaderships_ended_total{election="billing",reason="revoked"} 1\n')
  })

  test('is ready when the backend answers, even without a leader', async () => {
    const config = stage.scripted({ win: false, observe: [{ id: 'b', token: 3 }] })
    const serve = stage.start(['serve', 'billing', ...anyPort, '--config', config])
    const url = await urlOf(serve)
    await answers(serve, url, '/readyz', led)
    expect(await get(url, '/leader')).toMatchObject({
      status: 503,
      text: expect.stringContaining('"id":"b"'),
    })
    expect((await get(url, '/livez')).status).toBe(200)
  })

  test('with --observe it logs why the backend does not answer', async () => {
    const config = stage.scripted({ observe: ['the store is away'] })
    const serve = stage.start(['serve', 'billing', ...anyPort, '--config', config, '--observe'])
    await until(
      () => serve.stderr.includes("observing 'billing': the store is away"),
      'the cause',
      () => serve.stderr,
    )
  })

  test('with --observe it reports the leader, and never campaigns', async () => {
    const config = stage.scripted({ observe: [{ id: 'b', token: 3 }] })
    const serve = stage.start(['serve', 'billing', ...anyPort, '--config', config, '--observe'])
    const url = await urlOf(serve)
    await answers(serve, url, '/readyz', led)
    const { status, text } = await get(url, '/leader')
    expect(status).toBe(503)
    expect(JSON.parse(text)).toMatchObject({ state: 'led', leader: { id: 'b', token: '3' }, candidate: null })
    const metrics = (await get(url, '/metrics')).text
    expect(metrics).toContain('mandate_election_state{election="billing",state="led"} 1\n')
    expect(metrics).not.toContain('leader_election_master_status')
    expect((await get(url, '/livez')).status).toBe(200)
    serve.kill('SIGTERM')
    expect(await serve.ended).toBe(0)
  })

  test('with --observe it ends with 78 if another process is its peer', async () => {
    const cluster = await Cluster.plan(stage)
    const peer = cluster.peer('a')
    await until(
      () => peer.stdout !== '',
      'the peer',
      () => peer.stderr,
    )
    const args = ['serve', 'billing', ...anyPort, '--observe', '--self', 'a', '--data', './data/a']
    const serve = stage.start(args, { MANDATE_BACKEND: cluster.url })
    expect(await serve.ended).toBe(78)
    expect(serve.stderr).toContain('another process uses the data directory')
  })

  test('of three, one leads; after SIGTERM the next one does', { timeout: 180_000 }, async () => {
    const cluster = await Cluster.plan(stage)
    const serves = peerIds.map((id) =>
      stage.start(['serve', 'billing', ...anyPort, '--self', id, '--data', `./data/${id}`], {
        MANDATE_BACKEND: cluster.url,
      }),
    )
    const urls = await Promise.all(serves.map(urlOf))
    /** When the client may rely on an answer: from the answer for its validity, counted from the request. */
    const permits: { readonly of: number; readonly fromMs: number; readonly toMs: number }[] = []
    const asked = async (index: number): Promise<number | undefined> => {
      const sentMs = performance.now()
      const got = await get(urls[index] ?? '', '/leader').catch(() => ({ status: 0, text: '' }))
      if (got.status !== 200) return undefined
      const { candidate } = JSON.parse(got.text) as { candidate: { validForMs: number } }
      permits.push({ of: index, fromMs: performance.now(), toMs: sentMs + candidate.validForMs })
      return index
    }
    const leading = async (): Promise<number> => {
      for (const end = performance.now() + 30_000; performance.now() < end;) {
        const found = await Promise.all(urls.map((_, index) => asked(index)))
        const one = found.find((index) => index !== undefined)
        if (one !== undefined) return one
        await new Promise((resolve) => setTimeout(resolve, 20))
      }
      throw new Error(serves.map(({ stderr }) => stderr).join('\n'))
    }
    const first = await leading()
    serves[first]?.kill('SIGTERM')
    expect(await serves[first]?.ended).toBe(0)
    const second = await leading()
    expect(second).not.toBe(first)
    const overlaps = permits.flatMap((a) =>
      permits.filter((b) => a.of < b.of && a.fromMs < b.toMs && b.fromMs < a.toMs),
    )
    expect(overlaps).toEqual([])

    const metrics = async (): Promise<string> => (await get(urls[second] ?? '', '/metrics')).text
    await expect.poll(metrics).toContain('mandate_peer_quorum 1\n')
    for (const other of serves) if (other !== serves[second]) other.kill('SIGKILL')
    await expect.poll(metrics).toContain('mandate_peer_quorum 0\n')
  })
})

describe('wrong options', () => {
  const refused = async (code: number, message: string | RegExp, args: readonly string[], env = {}) => {
    const { code: got, stderr } = await stage.finish(['serve', ...args], { ...inMemory, ...env })
    expect(stderr).toMatch(message)
    expect(got).toBe(code)
  }

  test('a listener off loopback without a token is refused with 78 and the fix', async () => {
    await refused(78, /can be reached by others, and no token is set: pass --http-token-file/, [
      'billing',
      '--http',
      '0.0.0.0:0',
    ])
    await refused(78, /MANDATE_HTTP_TOKEN holds no token/, ['billing', '--http', ':0'], {
      MANDATE_HTTP_TOKEN: 'x',
    })
    await refused(78, /the token file '.*absent' cannot be read/, ['billing', '--http-token-file', 'absent'])
  })

  test('with a token, only requests that have it are answered', async () => {
    // A relative path in a configuration file starts at the folder of that file.
    const folder = join(stage.folder, 'etc')
    mkdirSync(folder)
    writeFileSync(join(folder, 'token'), `${token}\n`)
    const settings = {
      backend: 'memory://',
      lease: '30s',
      serve: { http: '0.0.0.0:0', httpTokenFile: 'token' },
    }
    writeFileSync(join(folder, 'mandate.json'), JSON.stringify(settings))
    const serve = stage.start(['serve', 'billing', '--json', '--config', 'etc/mandate.json'])
    const port = new URL((await urlOf(serve)).replace('0.0.0.0', '127.0.0.1')).port
    const url = `http://127.0.0.1:${port}`
    const bearing = { authorization: `Bearer ${token}` }
    await answers(serve, url, '/readyz', led)
    await answers(serve, url, '/leader', led, bearing)
    expect((await get(url, '/leader')).status).toBe(401)
    expect((await get(url, '/leader', { authorization: `Bearer ${token}0` })).status).toBe(401)
    expect(serve.stderr + serve.stdout).not.toContain(token)
  })

  test('wrong addresses, names, durations and old flags end with the matching exit code', async () => {
    const busy = createServer().listen(0, '127.0.0.1')
    await new Promise((resolve) => busy.once('listening', resolve))
    const { port } = busy.address() as AddressInfo
    await refused(78, /another process listens on/, ['billing', '--http', `127.0.0.1:${port}`])
    busy.close()
    await refused(78, /'4040' is not an address: write host:port/, ['billing', '--http', '4040'])
    await refused(78, /valid-for is 0/, ['billing', '--valid-for', '0s'])
    await refused(78, /'soon' is not a valid value for compat/, ['billing', '--compat', 'soon'])
    await refused(64, /which election\?/, [])
    await refused(64, /add --compat leader-elector/, ['--election', 'billing'])
    await refused(64, /cannot be used/, ['a\u0001b'])
    await refused(64, /unknown option '--htp'/, ['billing', '--htp', 'x'])
  })

  test('a refused candidate ends it with the exit code of the error', async () => {
    const config = stage.scripted({ fail: 'FORBIDDEN' })
    const { code, stderr } = await stage.finish(['serve', 'billing', ...anyPort, '--config', config])
    expect(code).toBe(77)
    expect(stderr).toContain('refused by the script')
  })
})

test('--compat leader-elector answers in the format of that sidecar', async () => {
  const flags = [
    '--compat',
    'leader-elector',
    '--election=example',
    '--use-cluster-credentials=true',
    '--ttl=10s',
  ]
  const serve = stage.start(['serve', ...flags, '--http=localhost:0', '--json', '--id=web-1'], inMemory)
  const url = await urlOf(serve)
  const leads = await answers(serve, url, '/isLeader', ({ text }) => text.includes('true'))
  expect(leads.text).toBe('{"isLeader": true}')
  expect(await get(url, '/')).toEqual({ status: 200, text: '{"name":"web-1"}' })
})
