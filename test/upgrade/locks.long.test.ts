/** The locks of the checkout beside replicas of an earlier release. */
import { beforeAll, it } from 'vitest'
import { isStoredAsLock } from '../../src/lock-contract/recognition.ts'
import { Deployment, SLOWLY } from './deployment.ts'
import { built, checkout, previousVersion, promisedVersions, type Build } from './releases.ts'
import { storesOf, TEST_OPTIONS, type Store } from './stores.ts'

const LOCKS = 500
/** The locks are taken again after each of this many ticks. */
const ROUNDS = 3
/** No leader may lose its lease, even on a busy machine. */
const LEASE_MS = 8000
/** A sweep deletes what has been free for ten of its own leases, so with this one the release sweeps first. */
const SWEEPER_LEASE_MS = 1000

const tested = (...stores: Store[]): Store[] =>
  stores.filter((store) => storesOf(previousVersion).includes(store))

/** The indexes of the locks whose token has not risen. */
const notRisen = (before: readonly bigint[], after: readonly bigint[]): number[] =>
  [...before.keys()].filter((index) => !(after[index]! > before[index]!))

let release: Build
beforeAll(async () => void (release = await built(previousVersion)))

const mixes = promisedVersions.flatMap((version) =>
  storesOf(version)
    .filter((store) => store !== 'paxos' && store !== 'bully')
    .map((store) => ({ version, store })),
)

it.for(mixes)(
  'a lock passes from $version to the checkout and back on $store, with one holder at a time',
  TEST_OPTIONS,
  async ({ version, store }, { expect, onTestFinished }) => {
    const [old, deployment] = [await built(version), await Deployment.on(store, LEASE_MS)]
    onTestFinished(() => deployment.close())
    // A cluster needs its quorum while a holder is replaced.
    if (store === 'raft') deployment.start(old, 'c')
    let holder = deployment.start(old, 'a')
    let waiter = deployment.start(checkout, 'b')
    let held = await holder.call('holdLock', 'import')
    for (const build of [old, checkout]) {
      expect(await waiter.call('tryLock', 'import')).toBe(false)
      const next = waiter.call('holdLock', 'import')
      expect(await holder.stop('SIGTERM')).toBe(0)
      const successor = deployment.start(build, holder.peer)
      expect((await next).token).toBeGreaterThan(held.token)
      ;[held, holder, waiter] = [await next, waiter, successor]
    }
  },
)

it.for(tested('postgres', 'redis', 'raft'))(
  'many locks do not disturb an election or a job of the previous release on %s',
  TEST_OPTIONS,
  async (store, { expect, onTestFinished }) => {
    const deployment = await Deployment.on(store, LEASE_MS)
    onTestFinished(() => deployment.close())
    const old = [deployment.start(release, 'a'), deployment.start(release, 'b')]
    await Promise.all(old.flatMap((replica) => [replica.call('lead'), replica.call('every', 'tick', 1000)]))
    const ticks = () => old.flatMap((replica) => replica.reports('run')).map(({ tick }) => tick)
    const leaderTokens = () =>
      new Set(
        old.flatMap((each) =>
          each.reports('claims').flatMap(({ claims }) => claims.map(({ token }) => token)),
        ),
      )
    await expect.poll(() => leaderTokens().size > 0 && ticks().length > 0, SLOWLY).toBe(true)

    const locker = deployment.start(checkout, 'c')
    const ticksBefore = ticks().length
    let tokens = await locker.call('lockMany', LOCKS)
    for (let round = 1; round <= ROUNDS; round++) {
      await expect.poll(() => ticks().length, SLOWLY).toBeGreaterThanOrEqual(ticksBefore + round)
      const before = tokens
      tokens = await locker.call('lockMany', LOCKS)
      expect(notRisen(before, tokens)).toEqual([])
    }

    expect(leaderTokens().size, deployment.logs).toBe(1)
    expect(ticks()).toEqual([...new Set(ticks())])
    expect(await deployment.mandate(release, 'status', 'billing', '--check')).toMatchObject({ code: 0 })
    expect(deployment.damage).toEqual([])
  },
)

it.for(tested('postgres', 'redis'))(
  'the sweeps of the previous release spare the holder and the line of a lock on %s, and its tokens keep rising',
  TEST_OPTIONS,
  async (store, { expect, onTestFinished }) => {
    const deployment = await Deployment.on(store, LEASE_MS)
    onTestFinished(() => deployment.close())
    const [holder, waiter] = [deployment.start(checkout, 'a'), deployment.start(checkout, 'b')]
    const held = await holder.call('holdLock', 'import')
    const nextToken = waiter.call('holdLock', 'import').then(
      ({ token }) => token,
      () => 0n,
    )
    const tokens = await waiter.call('lockMany', LOCKS)
    // The election `churn` is released last, so a sweep that deletes it has found all other rows old enough.
    await holder.call('churn', 1)
    expect((await holder.call('listElections')).map(({ name }) => name)).toContain('churn')

    const sweeper = deployment.start(release, 'c', { leaseMs: SWEEPER_LEASE_MS })
    await sweeper.call('every', 'tick', 1000)
    const unswept = async () =>
      (await sweeper.call('listElections'))
        .map(({ name }) => name)
        .filter((name) => name === 'churn' || isStoredAsLock(name))
    await expect.poll(unswept, { ...SLOWLY, interval: 1000 }).toEqual([held.electionName])

    await expect
      .poll(() => sweeper.call('listElections', held.electionName), SLOWLY)
      .toMatchObject([{ leader: { id: holder.id, token: held.token }, waiting: [waiter.id] }])
    expect(notRisen(tokens, await holder.call('lockMany', LOCKS))).toEqual([])
    expect(await holder.stop('SIGTERM')).toBe(0)
    expect(await nextToken).toBeGreaterThan(held.token)
  },
)
