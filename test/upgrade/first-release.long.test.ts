/** A rolling upgrade of Raft peers from 0.1.0, whose protocol lacks much that later releases send. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { freePorts } from '../../src/cli/commands/demo/free-ports.ts'
import { version } from '../../src/version.ts'
import { Cluster, peerIds, type PeerId } from '../cli/cluster.ts'
import { test } from '../cli/staged.ts'
import { built } from './releases.ts'

interface Leader {
  readonly id: string
  readonly token: string
}

interface Status {
  readonly cluster: { readonly peers: readonly { readonly id: string; readonly version: string | null }[] }
  readonly elections: readonly { readonly leader: Leader | null }[]
}

test('peers of 0.1.0 are upgraded one by one, keep their folders, and can then lose one', async ({
  stage,
}) => {
  const cluster = await Cluster.plan(stage, '?cluster=billing')
  const start = (id: PeerId, url = cluster.url) => {
    const flags = ['--self', id, '--data', `./data/${id}`, '--backend', url]
    return stage.start(['run', 'job', ...flags, '--', 'sleep', '1000'])
  }
  const leader = async (): Promise<Leader> => {
    for (;;) {
      const { answer } = await cluster.askJson('status', 'job')
      const found = (answer as unknown as Status).elections[0]?.leader
      if (found) return found
    }
  }

  stage.program = join((await built('0.1.0')).folder, 'bin/mandate.js')
  const runs = new Map(peerIds.map((id) => [id, start(id)]))
  stage.program = undefined
  const tokens = [BigInt((await leader()).token)]
  const [port] = await freePorts(1)
  const whole = /cluster=(\S+) /.exec((await cluster.ask('members')).stdout)?.[1]
  const longer = cluster.url.replace(/\?.*/, `,d@127.0.0.1:${port}?cluster=${whole}`)
  for (const id of peerIds) {
    const old = runs.get(id)
    old?.kill('SIGTERM')
    await old?.ended
    // Older peers cannot read a list of peers.
    expect(old?.stderr).not.toContain('frames of peer')
    runs.set(id, start(id, id === 'a' ? longer : cluster.url))
    expect((await cluster.ask('status', '--wait', '1m')).code).toBe(0)
    tokens.push(BigInt((await leader()).token))
  }
  expect(tokens).toEqual(tokens.toSorted((a, b) => (a < b ? -1 : 1)))
  expect(tokens.at(-1)).toBeGreaterThan(tokens[0] as bigint)
  const { answer } = await cluster.askJson('status')
  const { peers } = (answer as unknown as Status).cluster
  expect(peers.map((peer) => peer.version)).toEqual(peerIds.map(() => version))

  const before = await leader()
  const follower = peerIds.find((id) => id !== before.id) ?? 'a'
  runs.get(follower)?.kill('SIGKILL')
  await runs.get(follower)?.ended
  rmSync(join(stage.folder, 'data', follower), { recursive: true })
  start(follower)
  expect((await cluster.ask('status', '--wait', '1m')).code).toBe(0)
  expect(await leader()).toMatchObject({ id: before.id, token: before.token })
})
