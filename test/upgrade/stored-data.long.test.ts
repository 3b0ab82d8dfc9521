/** A release stores what it can and is killed. The checkout then has to open all of it, and go on from there. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, it, type ExpectStatic } from 'vitest'
import { peerIds } from '../cli/cluster.ts'
import { Deployment, KEYS, SLOWLY, YEARLY, type Replica } from './deployment.ts'
import { built, checkout, has, testedVersions, type Build } from './releases.ts'
import { isEmbedded, storesOf, TEST_OPTIONS, type Store } from './stores.ts'

const MINUTE_MS = 60_000
const CENTURY_MS = 100 * 365 * 86_400_000

interface Scene {
  readonly expect: ExpectStatic
  readonly deployment: Deployment
  readonly store: Store
  readonly release: Build
  /** A replica of the release. */
  readonly old: Replica
  /** A tick of the recent past. */
  readonly tick: number
}

/** Stores something with the release, and resolves with the check for a replica of the checkout. */
type Story = (scene: Scene) => Promise<(replica: Replica) => Promise<void>>

/** The check that these jobs read as they do now. Their records may gain fields. */
async function recordsOf({ expect, old }: Scene, ...jobs: string[]): ReturnType<Story> {
  const read = (replica: Replica) => Promise.all(jobs.map((job) => replica.call('last', job)))
  const stored = await read(old)
  expect(stored).not.toContain(undefined)
  return async (replica) => expect(await read(replica)).toMatchObject(stored)
}

const schedules: Story = async ({ expect, old, tick }) => {
  expect(await old.call('runScheduled', tick)).toBe(true)
  return async (replica) => {
    expect(await replica.call('runScheduled', tick)).toBe(false)
    expect(await replica.call('runScheduled', tick + 1)).toBe(true)
  }
}

const jobs: Story = async (scene) => {
  const { expect, old, tick } = scene
  // More runs than the history keeps.
  for (let ago = 11; ago >= 0; ago--) await old.call('run', 'report', tick - ago * 1000)
  await old.call('fail', 'Réport ✓', tick, 'it\'s "broken" ✓')
  await old.call('hang', 'cut off', tick)
  const expectRecords = await recordsOf(scene, 'report', 'Réport ✓')
  return async (replica) => {
    await expectRecords(replica)
    for (const job of ['report', 'Réport ✓', 'cut off']) {
      expect(await replica.call('run', job, tick), job).toBeUndefined()
      expect(await replica.call('run', job, tick + 1), job).toBe(1)
    }
    expect(await replica.call('last', 'cut off')).toMatchObject({ counts: { interrupted: 1, succeeded: 1 } })
  }
}

const commands: Story = async ({ expect, deployment, release }) => {
  const run = (build: Build) =>
    deployment.mandate(build, 'run', 'backup', '--once-per', '24h', '--lease', '10s', '--', 'echo', 'ran')
  const first = await run(release)
  expect(first, first.stderr).toMatchObject({ code: 0, stdout: 'ran\n' })
  return async () => expect(await run(checkout)).toMatchObject({ code: 0, stdout: '' })
}

const controls: Story = async (scene) => {
  const { expect, old, tick } = scene
  await old.call('run', 'paused', tick)
  await old.call('cron', 'triggered', YEARLY)
  await expect.poll(() => old.call('last', 'triggered'), SLOWLY).toBeDefined()
  await old.call('control', 'unschedule', 'triggered')
  for (const job of ['retried', 'cancelled']) await old.call('fail', job, tick, 'try again', { retries: 1 })
  await old.call('control', 'pause', 'paused')
  await old.call('control', 'trigger', 'triggered')
  await old.call('control', 'cancel', 'cancelled')
  const expectRecords = await recordsOf(scene, 'paused', 'triggered', 'retried', 'cancelled')
  return async (replica) => {
    await expectRecords(replica)
    expect(await replica.call('run', 'paused', Date.now())).toBeUndefined()
    expect(await replica.call('run', 'retried', tick, { retries: 1 })).toBe(2)
    expect(await replica.call('run', 'cancelled', tick, { retries: 1 })).toBeUndefined()
    await replica.call('cron', 'triggered', YEARLY)
    const succeeded = { triggered: true, outcome: 'succeeded' }
    await expect.poll(() => replica.call('last', 'triggered'), SLOWLY).toMatchObject(succeeded)
  }
}

const dismissals: Story = async (scene) => {
  const { expect, deployment, release, old, tick } = scene
  await old.call('fail', 'dismissed', tick, 'a known failure')
  const dismissal = await deployment.mandate(release, 'job', 'dismiss', 'jobs', 'dismissed')
  expect(dismissal, dismissal.stderr).toMatchObject({ code: 0 })
  await expect.poll(() => old.call('last', 'dismissed'), SLOWLY).toHaveProperty('dismissedAt')
  return recordsOf(scene, 'dismissed')
}

const intervals: Story = async (scene) => {
  const { expect, deployment, old } = scene
  for (const job of ['interval', 'forgotten']) {
    await old.call('every', job, CENTURY_MS)
    await expect.poll(() => old.call('last', job), SLOWLY).toMatchObject({ outcome: 'succeeded' })
    await old.call('control', 'unschedule', job)
  }
  await old.call('control', 'forget', 'forgotten')
  const expectRecords = await recordsOf(scene, 'interval', 'forgotten')
  return async (replica) => {
    await expectRecords(replica)
    const { stdout } = await deployment.mandate(checkout, 'status', 'jobs', '--json')
    const listed = (JSON.parse(stdout) as { jobs: { job: string }[] }).jobs.map(({ job }) => job)
    expect(listed).toContain('interval')
    expect(listed).not.toContain('forgotten')
  }
}

/** A failed tick can be retried, and a request for that is still obeyed. */
const failures: Story = async ({ expect, release, old }) => {
  await old.call('everyFailingOnce', 'failed', CENTURY_MS)
  await expect.poll(() => old.call('last', 'failed'), SLOWLY).toMatchObject({ outcome: 'failed' })
  await old.call('control', 'unschedule', 'failed')
  const isRequested = has(release.name, 'retryRequests')
  if (isRequested) await old.call('control', 'retry', 'failed')
  return async (replica) => {
    if (!isRequested) await replica.call('control', 'retry', 'failed')
    await replica.call('everyFailingOnce', 'failed', CENTURY_MS)
    const retried = { outcome: 'succeeded', attempt: 2, triggered: false }
    await expect.poll(() => replica.call('last', 'failed'), SLOWLY).toMatchObject(retried)
  }
}

/** The record and its history say why a run stopped, and that it will be repeated. */
const stopReasons: Story = async (scene) => {
  const { expect, old, tick } = scene
  await old.call('handOver', 'resumable', tick)
  const stopped = { outcome: 'interrupted', stopReason: 'closed' }
  expect(await old.call('last', 'resumable')).toMatchObject({
    ...stopped,
    willRepeat: true,
    history: [stopped],
  })
  const expectRecords = await recordsOf(scene, 'resumable')
  return async (replica) => {
    await expectRecords(replica)
    expect(await replica.call('run', 'resumable', tick, { onInterrupted: 'repeat' })).toBe(2)
  }
}

const endedSchedules: Story = async (scene) => {
  const { expect, old } = scene
  await old.call('cron', 'ended', '0 0 3 1 1 * 2020')
  await expect.poll(() => old.call('last', 'ended'), SLOWLY).toMatchObject({ scheduleEnded: true })
  return recordsOf(scene, 'ended')
}

const fullLists: Story = async ({ expect, deployment, old }) => {
  await old.call('overflow', 'crowd', YEARLY)
  return async () => {
    const status = await deployment.mandate(checkout, 'status', 'crowd', '--check')
    expect(status).toMatchObject({ code: 1, stdout: expect.stringContaining('has overflowed') })
  }
}

const spreadDismissals: Story = async ({ expect, deployment, release, old }) => {
  await old.call('retireSpread', 'retired', has(release.name, 'spreadNames'))
  const dismiss = () => deployment.mandate(release, 'spread', 'dismiss', 'retired')
  await expect.poll(dismiss, SLOWLY).toMatchObject({ code: 0 })
  return async (replica) =>
    expect(await replica.call('mark', 'retired.spread.plan')).toEqual({ is: 'dismissed' })
}

/** A spread leaves a memo behind, by which its name is known after the store has forgotten its elections. */
const spreadNames: Story = async ({ expect, deployment, old }) => {
  await old.call('retireSpread', 'stopped')
  return async () => {
    const dismiss = (name: string) => deployment.mandate(checkout, 'spread', 'dismiss', name)
    const known = await dismiss('stopped')
    expect(known, known.stderr).toMatchObject({ code: 0 })
    expect(await dismiss('mistyped')).toMatchObject({ code: 1 })
  }
}

/** The checkout derives the same stored name for a lock, and on some stores finds that name in a list. */
const locks: Story = async ({ expect, old, store }) => {
  if (store === 'paxos' || store === 'bully') return () => Promise.resolve()
  const before = await old.call('lock', 'Order ✓')
  return async (replica) => {
    const after = await replica.call('lock', 'Order ✓')
    expect(after.election).toBe(before.election)
    expect(after.token).toBeGreaterThan(before.token)
  }
}

/** An application lists its loops and spreads, and the checkout derives the same stored names for them. */
const applications: Story = async ({ expect, old }) => {
  const loops = ['relay', 'Send mail ✓', 'failure-report']
  const before = await old.call('startMembers', 'shop', loops)
  await expect.poll(() => old.call('listedMembers', 'shop'), SLOWLY).toHaveLength(loops.length + 1)
  const members = await old.call('listedMembers', 'shop')
  return async (replica) => {
    expect(await replica.call('listedMembers', 'shop')).toEqual(members)
    const after = await replica.call('startMembers', 'shop', loops)
    expect(after).toMatchObject(before.map(({ election, scope }) => ({ election, scope })))
    for (const [index, { token }] of before.entries()) expect(after[index]?.token).toBeGreaterThan(token)
  }
}

/** A loop and a plain spread leave a mark, by which readers know that they should run. */
const runMarks: Story = async ({ expect, deployment, old }) => {
  await old.call('startMembers', 'marked', ['relay'])
  await old.call('retireSpread', 'expected')
  await expect.poll(() => old.call('mark', 'marked.loop.relay'), SLOWLY).toEqual({ is: 'running' })
  return async (replica) => {
    expect(await replica.call('mark', 'marked.loop.relay')).toEqual({ is: 'running' })
    const { stdout } = await deployment.mandate(checkout, 'status', 'expected')
    expect(stdout).toContain("Spread 'expected' has no plan")
  }
}

/** A killed run leaves its progress in the record. A scheduled job leaves its schedule. */
const progress: Story = async ({ expect, deployment, old, tick }) => {
  await old.call('crawl', 'crawling', tick)
  await old.call('cron', 'described', YEARLY)
  await old.call('control', 'pause', 'described')
  await expect.poll(() => old.call('last', 'crawling'), SLOWLY).toHaveProperty('progress.total', 1_000_000)
  return async (replica) => {
    expect(await replica.call('run', 'crawling', tick, { onInterrupted: 'repeat' })).toBe(2)
    expect(await replica.call('last', 'crawling')).not.toHaveProperty('progress')
    const { stdout } = await deployment.mandate(checkout, 'status', 'jobs', '--json')
    const described = {
      job: 'described',
      schedule: { text: YEARLY, timezone: 'UTC' },
      pausedAt: expect.any(Number),
    }
    expect(JSON.parse(stdout)).toHaveProperty(
      'jobs',
      expect.arrayContaining([expect.objectContaining(described)]),
    )
  }
}

/** Fills Raft's log until each peer has replaced it with a snapshot, which then holds all earlier stories. */
async function compact({ deployment, old }: Scene): Promise<void> {
  const sizes = new Map(peerIds.map((peer) => [peer, 0]))
  while (sizes.size > 0) {
    await old.call('churn', 20)
    for (const [peer, before] of sizes) {
      const { size } = statSync(join(deployment.dataDirOf(peer), 'log'))
      if (size < before) sizes.delete(peer)
      else sizes.set(peer, size)
    }
  }
}

const elections: Story = async ({ expect, store, release, old }) => {
  const keys = has(release.name, 'spreads') ? KEYS : []
  const leadAll = async (replica: Replica) => {
    await replica.call('lead')
    if (keys.length > 0) await replica.call('spread', keys)
    const latest = () => replica.reports('claims').findLast(({ claims }) => claims.length === keys.length + 1)
    await expect.poll(latest, SLOWLY).toBeDefined()
    return latest()!.claims
  }
  const before = await leadAll(old)
  return async (replica) => {
    const after = await leadAll(replica)
    expect(after).toMatchObject(before.map(({ subject, election, scope }) => ({ subject, election, scope })))
    for (const [index, { token }] of before.entries()) {
      expect(after[index]?.token).toBeGreaterThan(token)
      // A cluster that ignored its data would have higher tokens too, but it would take them from the clock.
      if (store === 'raft') expect(after[index]?.token).toBeLessThan(token + 100_000n)
    }
  }
}

const STORIES = [
  ['schedules', schedules],
  ['jobs', jobs],
  ['jobs', commands],
  ['controls', controls],
  ['dismissals', dismissals],
  ['intervals', intervals],
  ['intervals', failures],
  ['stopReasons', stopReasons],
  ['endedSchedules', endedSchedules],
  ['fullLists', fullLists],
  ['spreadDismissals', spreadDismissals],
  ['spreadNames', spreadNames],
  ['applications', applications],
  ['applications', runMarks],
  ['progress', progress],
  ['locks', locks],
] as const

/** In these the CLI leads an election. With bully only peers can lead, and the replicas are all three of them. */
const LED_BY_THE_CLI = [commands, dismissals, spreadDismissals, spreadNames]

describe.each(testedVersions)('the checkout opens what %s has stored', (version) => {
  let release: Build
  beforeAll(async () => void (release = await built(version)))

  it.for(storesOf(version))(
    'on %s',
    TEST_OPTIONS,
    async (store, { expect, onTestFailed, onTestFinished }) => {
      const deployment = await Deployment.on(store)
      onTestFinished(() => deployment.close())
      onTestFailed(() => console.log(deployment.logs))
      const peers = isEmbedded(store) ? peerIds : peerIds.slice(0, 1)
      const start = (build: Build) => peers.map((peer) => deployment.start(build, peer))[0]!

      const scene = { expect, deployment, store, release, old: start(release), tick: Date.now() - MINUTE_MS }
      const checks = []
      for (const [feature, story] of STORIES) {
        if (store === 'bully' && LED_BY_THE_CLI.includes(story)) continue
        if (has(version, feature)) checks.push(await story(scene))
      }
      if (store === 'raft' && has(version, 'snapshots')) await compact(scene)
      checks.unshift(await elections(scene))
      await Promise.all(deployment.replicas.map((replica) => replica.stop('SIGKILL')))

      const replica = start(checkout)
      for (const check of checks) await check(replica)
      expect(deployment.damage).toEqual([])
    },
  )
})
