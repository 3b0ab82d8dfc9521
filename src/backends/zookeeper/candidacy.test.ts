/** Tests a candidacy whose znode is deleted at an awkward moment. `test/servers/zookeeper` has tests with a real server. */
import { describe, expect, it, vi } from 'vitest'
import { ZooKeeperError } from '../../clients/zookeeper/error-codes.ts'
import { lockElectionName } from '../../lock-contract/stored-names.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { ZooKeeperCandidacy } from './candidacy.ts'
import { dialects } from './dialects.ts'
import type { ZooKeeperHost } from './host.ts'

const dialect = dialects['curator-latch']
const successor = `${dialect.prefix('0'.repeat(32))}0000000002`

/** The first candidate of an election, with a server that answers in order. */
function candidate(number = '0000000001', election = 'job') {
  const clock = manualClock()
  let children: readonly string[] = []
  const watchers: ((event: { type: 'deleted' }) => void)[] = []
  const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
  /** An operator deletes the candidate's znode, and the next candidate becomes the leader. */
  const replace = (): void => void (children = [successor])
  const client = {
    timeoutMs: 10_000,
    chroot: '',
    create: async (prefix: string) => {
      const path = `${prefix}${number}`
      children = [nameOf(path)]
      return { path, stat: { czxid: 5n } }
    },
    delete: async (): Promise<void> => void (children = []),
    sync: async (): Promise<void> => undefined,
    getData: async (path: string, watcher: (event: { type: 'deleted' }) => void) => {
      if (!children.includes(nameOf(path))) throw new ZooKeeperError('NONODE', path)
      watchers.push(watcher)
      return { data: Buffer.from('a') }
    },
    getChildren: async () => ({ children }),
  }
  const prove = vi.fn<ZooKeeperHost['prove']>()
  const env = { clock, random: seededRandom(1) }
  const host = { client, env, dialect, prove, tokenBase: 0n, candidateId: 'a' } as unknown as ZooKeeperHost
  const lost = vi.fn<Claim['lost']>()
  const claim = {
    election,
    metadata: {},
    signal: new AbortController().signal,
    lost,
  } as unknown as Claim
  return { clock, client, watchers, replace, lost, prove, candidacy: new ZooKeeperCandidacy(claim, host) }
}

it('a leader loses when its watch reports the deletion of its znode', async () => {
  const { watchers, replace, lost, candidacy } = candidate()
  await candidacy.acquire()
  replace()
  for (const watcher of watchers) watcher({ type: 'deleted' })
  expect(lost).toHaveBeenCalledOnce()
})

it('a leader loses at its reconnect if its znode was deleted while it was disconnected', async () => {
  const { clock, replace, lost, candidacy } = candidate()
  expect(await candidacy.acquire()).toBe(5n)
  replace()
  candidacy.reattached()
  await clock.advanceAsync(0)
  expect(lost).toHaveBeenCalledOnce()
})

it('a candidate does not lead if its znode is deleted between two answers', async () => {
  const { client, replace, candidacy } = candidate()
  const { getChildren } = client
  client.getChildren = () => (replace(), getChildren())
  await expect(candidacy.acquire()).rejects.toThrow('znode is gone')
})

it('a candidate does not lead by a znode that only its lagging server still has', async () => {
  const { client, replace, candidacy } = candidate()
  client.sync = async () => replace()
  await expect(candidacy.acquire()).rejects.toThrow('znode is gone')
})

it('a candidate does not lead beside an earlier one of another dialect, which its own order hides', async () => {
  const { client, candidacy } = candidate()
  const { getChildren } = client
  const leader = `${dialects.kazoo.prefix('f'.repeat(32))}0000000000`
  client.getChildren = async () => ({ children: [leader, ...(await getChildren()).children] })
  await expect(candidacy.acquire()).rejects.toThrow('both would lead')
})

it.each(['2147483647', '-2147483648', '-000000001'])(
  'a candidate with the number %s leaves instead of leading',
  async (number) => {
    const { client, candidacy } = candidate(number)
    await expect(candidacy.acquire()).rejects.toThrow('sequence numbers of /job are used up')
    expect(await client.getChildren()).toEqual({ children: [] })
  },
)

it('a candidate with the last unique number leads', async () => {
  expect(await candidate('2147483646').candidacy.acquire()).toBe(5n)
})

it('a leader asks for renewals that a quorum has confirmed, since a deposed server answers the others', async () => {
  const { prove, candidacy } = candidate()
  await candidacy.acquire()
  expect(prove).toHaveBeenLastCalledWith(candidacy, true)
})

describe('the candidate for a lock', () => {
  /** The server answers nothing until the three writes of a new candidate have arrived. */
  function forLock(number: string, election: 'new' | 'existing') {
    const stage = candidate(number, lockElectionName('shop', 'order'))
    const { client } = stage
    const { create } = client
    const allSent = Promise.withResolvers<void>()
    Object.assign(client, {
      multi: () => allSent.promise,
      create: async (path: string, _data: unknown, { mode }: { mode: string }) => {
        if (mode !== 'container') return (allSent.resolve(), create(path))
        await allSent.promise
        if (election === 'existing') throw new ZooKeeperError('NODEEXISTS', path)
        return { path }
      },
    })
    return { ...stage, listed: vi.spyOn(client, 'getChildren') }
  }

  it('wins a free lock in one round trip, and still notices the deletion of its znode', async () => {
    const { watchers, listed, lost, prove, candidacy } = forLock('0000000000', 'new')
    expect(await candidacy.acquire()).toBe(5n)
    expect(listed).not.toHaveBeenCalled()
    expect(prove).toHaveBeenLastCalledWith(candidacy, true)
    for (const watcher of watchers) watcher({ type: 'deleted' })
    expect(lost).toHaveBeenCalledOnce()
  })

  it.for([
    ['0000000001', 'new'],
    ['0000000000', 'existing'],
  ] as const)(
    'looks for others if it gets the number %s and the election is %s',
    async ([number, election]) => {
      const { listed, candidacy } = forLock(number, election)
      await candidacy.acquire()
      expect(listed).toHaveBeenCalledOnce()
    },
  )
})
