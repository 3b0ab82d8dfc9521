/** `status --wait` and `peer --http`: what a script needs to restart one peer after the other. */
import { describe, expect } from 'vitest'
import { Cluster, peerIds } from './cluster.ts'
import { until } from './processes.ts'
import type { Mandate } from './processes.ts'
import { test } from './staged.ts'

async function urlOf(peer: Mandate): Promise<string> {
  await until(
    () => peer.stdout.includes('\n'),
    'the address',
    () => peer.stderr,
  )
  return (JSON.parse(peer.stdout.split('\n')[0] ?? '') as { readonly url: string }).url
}

/** Polls until the path answers with this status. */
async function answer(url: string, path: string, status: number): Promise<string> {
  let last = ''
  for (const end = performance.now() + 30_000; performance.now() < end;) {
    const response = await fetch(`${url}${path}`)
    last = await response.text()
    if (response.status === status) return last
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
  throw new Error(`${path} never answered ${status}, but: ${last}`)
}

describe.each(['raft', 'paxos', 'bully'])('a cluster of %s', { concurrent: true }, (engine) => {
  test('status --wait returns when every peer is back, and names the one that is not', async ({ stage }) => {
    const cluster = await Cluster.plan(stage, '', engine)
    const peers = new Map(peerIds.map((id) => [id, cluster.peer(id)]))
    const complete = await cluster.askJson('status', '--wait', '1m')
    expect(complete).toMatchObject({ code: 0, answer: { cluster: { missing: [] } } })

    peers.get('c')?.kill('SIGTERM')
    expect(await peers.get('c')?.ended).toBe(0)
    const late = await cluster.ask('status', '--wait', '500ms', '--json')
    expect(late.code).toBe(75)
    expect(late.lastLine).toMatch(/^mandate: not complete after 500ms: c does not answer \(.*refused/)
    // The cluster has a quorum all the same.
    expect((await cluster.ask('status')).code).toBe(0)

    const waiting = cluster.ask('status', '--wait')
    cluster.peer('c')
    expect((await waiting).code).toBe(0)
  })
})

test('a peer with --http is live, is ready while it follows a quorum, and has metrics', async ({ stage }) => {
  const cluster = await Cluster.plan(stage)
  const http = ['--http', '127.0.0.1:0', '--json']
  const first = cluster.peer('a', ...http)
  const url = await urlOf(first)
  expect(await answer(url, '/livez', 200)).toBe('ok\n')
  expect(await answer(url, '/readyz', 503)).toContain('not ok: ')
  const second = cluster.peer('b', ...http)
  expect(await answer(url, '/readyz', 200)).toBe('ok\n')
  const metrics = await answer(url, '/metrics', 200)
  for (const line of [
    /^mandate_peer_quorum 1$/m,
    /^mandate_peers 3$/m,
    /^mandate_peers_reachable 2$/m,
    /^mandate_raft_term [1-9]\d*$/m,
    /^mandate_log_bytes [1-9]\d*$/m,
    /^mandate_log_limit_bytes 268435456$/m,
    /^mandate_disk_write_seconds_count [1-9]\d*$/m,
    /^mandate_http_requests_total\{route="\/livez",code="200"\} \d+$/m,
  ])
    expect(metrics).toMatch(line)
  second.kill('SIGTERM')
  expect(await answer(url, '/readyz', 503)).toContain('no quorum')
})

test('bad values of --wait and --http are refused with what to write instead', async ({ stage }) => {
  const inMemory = { MANDATE_BACKEND: 'memory://' }
  const soon = await stage.finish(['status', '--wait', 'soon'], inMemory)
  expect(soon.code).toBe(78)
  expect(soon.stderr).toContain("--wait: 'soon' is not a duration: write a number with a unit")
  const stored = await stage.finish(['status', '--wait', '--json'], { ...inMemory, MANDATE_WAIT: '1ms' })
  expect(stored.code).toBe(0)
  const cluster = await Cluster.plan(stage)
  const open = cluster.peer('a', '--http', ':0')
  expect(await open.ended).toBe(78)
  expect(open.stderr).toContain('can be reached by others, and no token is set')
})
