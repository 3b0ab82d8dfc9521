import { expect, it } from 'vitest'
import { campaign, raftWorld, type RaftWorld } from '../../../../test/support/raft-world.ts'

/** The Raft leader, according to the peer b. */
async function leaderOf(world: RaftWorld): Promise<string> {
  let leader: string | null = null
  const link = world.peers.get('b')?.attach({
    message: (message) => {
      if (message.type === 'status') leader = message.status.leader
    },
  })
  link?.send({ type: 'status', id: 1, election: null })
  await world.until(() => leader !== null, 'somebody leads')
  link?.close()
  return leader ?? ''
}

/** The connections that are cut, as `[from, to]`. */
const partitions: Record<string, (leader: string) => readonly (readonly [string, string])[]> = {
  // The leader commits the grant, without knowing that the gateway a cannot reach it.
  'whose gateway does not reach the Raft leader': (leader) => [['a', leader]],
  // All voters receive its keepalives, and none of their answers arrive.
  'whose gateway receives messages of the Raft leader only': (leader) =>
    ['b', 'c', 'd', 'e'].filter((peer) => peer !== leader).map((peer) => [peer, 'a']),
}

it.each(Object.entries(partitions))('a candidate %s lets the next one lead', async (_, cuts) => {
  const world = raftWorld({ peers: ['a', 'b', 'c', 'd', 'e'] })
  // The peer a starts last, so that another one leads.
  await world.start('b', 'c', 'd', 'e')
  await world.advance(600)
  await world.start('a')
  await world.advance(300)
  const leader = await leaderOf(world)
  const first = campaign(world.session('x', leader), 'e')
  await world.until(() => first.token !== null, 'x leads')
  campaign(world.session('y', 'a'), 'e')
  await world.advance(200)
  const last = campaign(world.session('z', leader), 'e')
  await world.advance(200)
  for (const [from, to] of cuts(leader)) world.network.cut(from, to)
  await world.advance(20)
  void first.candidacy.leave({})
  await world.advance(12_000)
  expect(last.token).not.toBeNull()
  await world.close()
})
