// oxlint-disable typescript/no-deprecated -- `createSchedule` is still supported
import { describe, expect, it } from 'vitest'
import { Scene } from '../testing/conformance/scene.ts'
import {
  bullyConformance,
  paxosConformance,
  raftConformance,
} from '../../test/support/embedded-conformance.ts'
import { createSchedule } from './schedule.ts'
import type { Schedule, ScheduleOptions } from './schedule.ts'

const MINUTE_MS = 60_000

describe.each([
  raftConformance('client'),
  raftConformance('peer'),
  paxosConformance('client'),
  paxosConformance('peer'),
  bullyConformance(),
])('a schedule on $name', (setup) => {
  /** Opens a scene whose replicas either finish each tick at once, or never finish it. */
  const open = async (options: Partial<ScheduleOptions> = {}) => {
    const scene = new Scene(setup, await setup.create(), 'time')
    const runs: string[] = []
    const start = async (id: string) => {
      const backend = await scene.process(id)
      const schedule = createSchedule({ name: 'jobs', backend, candidate: { id }, ...options })
      const fire = (tick: number, endless = false): Promise<unknown> =>
        schedule.run('report', tick, () => {
          runs.push(id)
          return endless ? new Promise(() => undefined) : undefined
        })
      return { backend, schedule, fire, now: () => backend.env.clock.wallMs() }
    }
    const leads = ({ schedule }: { readonly schedule: Schedule }) =>
      scene.until('it leads', () => schedule.leadership !== undefined)
    return { scene, runs, start, leads }
  }

  it.each([1200, 5000])(
    'does not repeat the tick of an earlier leader on a replica that was cut off for %i ms',
    async (cutOffMs) => {
      const { scene, runs, start, leads } = await open()
      const a = await start('a')
      await leads(a)
      const b = await start('b')
      await scene.advance(300)
      await scene.disconnect(b)
      await scene.advance(cutOffMs)
      const tick = a.now()
      const skipped = b.fire(tick)
      await scene.outcome('a runs the tick', a.fire(tick))
      await scene.outcome('a ends', a.schedule.close())
      await scene.reconnect(b)
      await leads(b)
      await scene.outcome('b skips the tick', skipped)
      await scene.outcome('b runs the next tick', b.fire(tick + 1))
      await scene.outcome('b ends', b.schedule.close())
      await scene.close()
      expect(runs).toEqual(['a', 'b'])
    },
  )

  it('remembers the newest tick when every process was restarted', async () => {
    const { scene, runs, start } = await open()
    const a = await start('a')
    expect(a.schedule.remembers).toBe('store')
    await scene.outcome('a runs the tick', a.fire(MINUTE_MS))
    await scene.crash(a)
    await scene.restartArbiter()
    const b = await start('b')
    await scene.outcome('b skips the tick', b.fire(MINUTE_MS))
    await scene.outcome('b runs the next tick', b.fire(2 * MINUTE_MS))
    await scene.outcome('b ends', b.schedule.close())
    await scene.close()
    expect(runs).toEqual(['a', 'b'])
  })

  it.each([
    { onInterrupted: 'skip', expected: ['a'] },
    { onInterrupted: 'repeat', expected: ['a', 'b'] },
  ] as const)(
    'begins a tick in which every process died on $expected ($onInterrupted)',
    async ({ onInterrupted, expected }) => {
      const { scene, runs, start } = await open({ onInterrupted })
      const a = await start('a')
      void a.fire(MINUTE_MS, true)
      await scene.until('a begins the tick', () => runs.length > 0)
      await scene.crash(a)
      await scene.restartArbiter()
      const b = await start('b')
      await scene.outcome('b decides', b.fire(MINUTE_MS))
      await scene.outcome('b asks again', b.fire(MINUTE_MS))
      await scene.outcome('b ends', b.schedule.close())
      await scene.close()
      expect(runs).toEqual(expected)
    },
  )
})
