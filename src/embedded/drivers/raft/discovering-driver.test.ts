import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { Replica } from '../../cluster/discovery/replica.ts'
import type { ClusterPlan } from '../../cluster/wire/discovery-messages.ts'
import { AddressBook } from '../../cluster/roster/address-book.ts'
import type { Connector } from '../../../seams/connector.ts'
import { resolveTiming } from '../../../lease/timing.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { DiscoveringDriver, type DiscoveringOptions } from './discovering-driver.ts'
import type { RaftDriver } from './driver.ts'
import type { ReplicaProcess } from './replica-process.ts'

/** The driver of a replica that was a voter before its restart. */
function restartedVoter(hasBegun: () => void, starting: () => void = () => undefined, highestToken = 0) {
  const clock = manualClock()
  const random = seededRandom(1)
  const timing = resolveTiming()
  const member = { id: 'a', storageId: 's', address: 'a:1', hasDisk: true }
  const plan: ClusterPlan = {
    id: 'p',
    cluster: 'billing',
    founder: 'a',
    members: [member],
    tokenFloor: 0,
    waitMs: 0,
  }
  const replica = new Replica({
    id: 'a',
    cluster: 'billing',
    expect: 1,
    hasDisk: true,
    leaseMaxMs: 1000,
    bounds: timing,
    isManual: false,
    clock,
    random,
    highestToken,
    save: () => undefined,
    saved: { storageId: 's', plan, isMember: true, highestToken: 0, longestLeaseMs: 0 },
  })
  const events: string[] = []
  const reports: string[] = []
  const note = (event: string) => () => Promise.resolve(void events.push(event))
  const process: Partial<ReplicaProcess> = {
    replica,
    hasBegun,
    listen: note('listens for questions'),
    close: note('process closed'),
  }
  const voter: Partial<RaftDriver> = {
    start: async () => {
      events.push('voter started')
      starting()
      await setImmediate()
    },
    close: note('voter closed'),
  }
  const client: Partial<RaftDriver> = {
    openObserver: () => Promise.resolve({ close: note('observer closed') } as never),
    status: () => Promise.resolve({ answers: [], silent: [] }),
  }
  const options: Partial<DiscoveringOptions> = {
    cluster: 'billing',
    timing,
    leaseMaxMs: 1000,
    peers: {},
    lookUp: () => Promise.resolve([]),
    startReplica: () => Promise.resolve(process as ReplicaProcess),
    createClient: () => client as RaftDriver,
    createMember: () => ({ driver: voter as RaftDriver, book: new AddressBook(clock) }),
    connector: {
      dial: (_, __, on) => (queueMicrotask(() => on.failed('refused', 'refused')), { cancel() {} }),
    } as Connector,
  }
  const driver = new DiscoveringDriver(options as DiscoveringOptions, {
    clock,
    random,
    report: ({ error }) => void reports.push(String(error)),
  })
  return { driver, events, reports, replica }
}

it('stops a voter if the start of its log cannot be recorded', async () => {
  const full = new Error('the disk is full')
  const { driver, events } = restartedVoter(() => {
    throw full
  })
  await expect(driver.start()).rejects.toBe(full)
  expect(events).toEqual(['voter started', 'voter closed', 'listens for questions', 'process closed'])
})

it('starts its voter once, although the status is requested meanwhile', async () => {
  let status: Promise<unknown> | undefined
  const { driver, events } = restartedVoter(
    () => undefined,
    () => void (status ??= driver.status({})),
  )
  await driver.start()
  await status
  expect(events.filter((event) => event === 'voter started')).toHaveLength(1)
})

it('reports a token base that was added later, and applies it to the next cluster', async () => {
  const { driver, reports, replica } = restartedVoter(() => undefined, undefined, 3e15)
  await driver.start()
  expect(reports).toEqual([expect.stringContaining('tokenBase=3000000000000000 applies only to a new one')])
  replica.leave()
  expect(replica.advertised.highestToken).toBe(3e15)
})

it('reports each cause once in an outage, although the causes alternate', async () => {
  const clock = manualClock()
  let causes = ['no answer', 'no route']
  const reports: string[] = []
  let looks = 0
  const options: Partial<DiscoveringOptions> = {
    cluster: 'billing',
    timing: resolveTiming(),
    leaseMaxMs: 1000,
    peers: {},
    startReplica: null,
    lookUp: () => Promise.reject(new Error(causes[looks++ % causes.length])),
  }
  const driver = new DiscoveringDriver(options as DiscoveringOptions, {
    clock,
    random: seededRandom(1),
    report: ({ error }) => void reports.push((error as Error).message),
  })
  await driver.start()
  await clock.advanceAsync(3000)
  expect(looks).toBeGreaterThan(4)
  causes = ['no name']
  await clock.advanceAsync(601_000)
  causes = ['no route']
  await clock.advanceAsync(1000)
  await driver.close()
  expect(reports).toEqual(['no answer', 'no route', 'no name', 'no route'])
})
