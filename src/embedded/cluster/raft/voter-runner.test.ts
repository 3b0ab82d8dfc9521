import { expect, test } from 'vitest'
import type { Storage } from '../../../seams/storage.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { DiskQueue } from '../peer/disk-queue.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import { NamedTimers } from '../peer/timers.ts'
import { Members } from './members.ts'
import { PiggybackSender } from './piggyback-sender.ts'
import { VoterRunner } from './voter-runner.ts'

/** Creates the voter `v` in a cluster with `w`. `done` lists what it sent and wrote, in order. */
function scene({ withdrawals = [] }: { withdrawals?: { session: string; epoch: number }[] } = {}) {
  const clock = manualClock()
  const done: string[] = []
  const named: unknown[] = []
  const storage: Storage<LogRecord> = {
    open: () => Promise.reject(new Error('not here')),
    append: (batch, written) => {
      done.push(...batch.map(({ type }) => type))
      written()
    },
    bytes: () => 0,
    close: () => Promise.resolve(),
  }
  const enqueue = (task: () => void): void => task()
  const disk: DiskQueue<LogRecord> = new DiskQueue(storage, clock, enqueue, {
    wrote: () => undefined,
    late: () => undefined,
    failed: () => undefined,
  })
  const bounds = { maxClockDrift: 0.001, tickMs: 1 }
  const members = new Members(['v', 'w'], clock)
  const runner = new VoterRunner(
    { self: 'v', incarnation: 1, bounds, startedAt: clock.monotonicMs(), withdrawals },
    {
      members,
      clock,
      host: { disk, timers: new NamedTimers(clock), enqueue },
      sender: new PiggybackSender((to, message) => {
        if (message.kind !== 'support') return
        done.push(`${message.message.type} to ${to}`)
        if (message.message.type === 'keepalive-ack') named.push(message.message.configuration)
      }),
      replied: () => undefined,
    },
  )
  runner.hasStarted = true
  return { clock, disk, done, members, named, runner }
}

test('a delayed acknowledgement is sent before the withdrawal that may follow it', async () => {
  const { clock, disk, done, runner } = scene()
  runner.step({ type: 'opened', session: 's', epoch: 1, leaseMs: 100 })
  runner.received('w', { type: 'keepalive', session: 's', epoch: 1, sequence: 1, patient: true })
  expect(done).toEqual([])
  runner.received('w', { type: 'withdraw-request', session: 's', epoch: 1 })
  await clock.advanceAsync(200)
  disk.flush()
  expect(done).toEqual(['keepalive-ack to w', 'withdrawal', 'withdraw-answer to w'])
})

test('keepalives go to all voters of a joint change, and to learners', () => {
  const { done, members, runner } = scene()
  members.changed({ term: 1, index: 7, voters: ['v', 'x'], outgoing: ['v', 'w'] }, ['y'])
  runner.toEveryMember({ type: 'keepalive', session: 's', epoch: 1, sequence: 1 })
  expect(done.toSorted()).toEqual(['keepalive to w', 'keepalive to x', 'keepalive to y'])
})

test('a voter acknowledges nothing before its start, nor while it joins', () => {
  const { done, members, runner } = scene()
  const keepalive = { type: 'keepalive', session: 's', epoch: 1, sequence: 1 } as const
  runner.hasStarted = false
  runner.received('w', keepalive)
  runner.hasStarted = true
  members.isJoining = true
  runner.received('w', keepalive)
  expect(done).toEqual([])
  members.isJoining = false
  runner.received('w', keepalive)
  expect(done).toEqual(['keepalive-ack to w'])
})

test('after a snapshot the voter forgets sessions that have ended', () => {
  const { runner } = scene({
    withdrawals: [
      { session: 'recovered', epoch: 4 },
      { session: 'later', epoch: 11 },
    ],
  })
  runner.step({ type: 'opened', session: 'open', epoch: 2, leaseMs: 100 })
  runner.received('w', { type: 'withdraw-request', session: 'parked', epoch: 5 })
  runner.restored(new Map([['alive', { epoch: 8, leaseMs: 100, supersededBy: null }]]), 10)
  const { sessions, parked, withdrawn } = runner.voter
  expect([...sessions.keys()]).toEqual(['alive'])
  expect([...parked.keys()]).toEqual([])
  // Its entry is after the snapshot.
  expect([...withdrawn.keys()]).toEqual(['later'])
})

test('a voter names the voters once its log does, although they are still the first ones', () => {
  const { members, named, runner } = scene()
  const keepalive = { type: 'keepalive', session: 's', epoch: 1 } as const
  runner.received('w', { ...keepalive, sequence: 1 })
  members.areNamed = true
  runner.received('w', { ...keepalive, sequence: 2 })
  expect(named).toEqual([undefined, { term: 0, index: 0, voters: ['v', 'w'] }])
})
