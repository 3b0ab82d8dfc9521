import { expect, it } from 'vitest'
import { memoryDisk } from '../../../testing/memory-storage.ts'
import { raftWorld } from '../../../../test/support/raft-world.ts'
import type { PeerTap } from '../peer/peer-options.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import { startPeer } from './raft-engine.ts'

it('a peer that takes over from another process votes once the cluster has let it in', async () => {
  const world = raftWorld()
  await world.start()
  await world.advance(2000)
  world.crash('c')
  const replaced: string[] = []
  const { addresses: peers, timing, random, report } = world
  let isAdmitted = false
  const tap: PeerTap = {
    committed: (entries) => {
      for (const { data } of entries)
        isAdmitted ||=
          data?.type === 'members' && data.voters.includes('c') && data.disks?.['c'] === 'another disk'
    },
    led: () => undefined,
    steppedDown: () => undefined,
  }
  const successor = await startPeer({
    peers,
    cluster: 'memory',
    version: 'test',
    timing,
    random,
    report,
    clock: world.clockOf('c'),
    ...world.edgesOf('c'),
    tokenBase: 0n,
    logBytesMax: 1e9,
    storage: memoryDisk<LogRecord>({ storageId: 'another disk' }).storage(),
    tap,
    joins: true,
    replaced: (reason) => replaced.push(reason),
  })
  world.peers.set('c', successor)
  await world.until(() => isAdmitted, 'the log gives its disk the vote')
  expect(replaced).toEqual([])
  await world.close()
})
