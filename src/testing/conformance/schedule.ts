// oxlint-disable typescript/no-deprecated -- `createSchedule` is still supported
import assert from 'node:assert/strict'

import { createSchedule } from '../../schedule/schedule.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { ELECTION } from './member.ts'
import type { Scene } from './scene.ts'
import { theme } from './theme.ts'

const unless = ({ guarantee, proclaim }: Scene['capabilities']): string | undefined => {
  if (String(guarantee) === 'advisory') return 'it may have two leaders'
  return proclaim ? undefined : 'it does not support proclaim'
}

async function replica(scene: Scene, id: string): Promise<Schedule> {
  const { exclusivity, leaseMs } = scene
  const backend = await scene.process(id)
  return createSchedule({ name: ELECTION, backend, exclusivity, leaseMs, candidate: { id } })
}

export const schedule = theme('schedule', ({ it, when }) => {
  when({ mode: 'once', unless }, () => {
    it('a tick of a schedule runs once, whoever leads and whatever ends', async (scene) => {
      const runs: string[] = []
      const fire = (on: Schedule, id: string, tick: number): Promise<unknown> =>
        scene.outcome(
          `tick ${tick} on ${id}`,
          on.run('job', tick, () => {
            scene.assertSafe(!runs.some((run) => run.endsWith(`${tick}`)), `tick ${tick} begins only once`)
            runs.push(`${id}${tick}`)
          }),
        )
      const a = await replica(scene, 'a')
      await scene.until('a leads', () => a.leadership !== undefined)
      const b = await replica(scene, 'b')
      await Promise.all([fire(a, 'a', 1), fire(b, 'b', 1)])
      await scene.outcome('a ends', a.close())
      await scene.until('b leads', () => b.leadership !== undefined)
      await fire(b, 'b', 1)
      await fire(b, 'b', 2)
      assert.deepEqual(runs, ['a1', 'b2'])
      await scene.outcome('b ends', b.close())
      if (b.remembers === 'replicas') return
      const c = await replica(scene, 'c')
      await fire(c, 'c', 2)
      await fire(c, 'c', 3)
      assert.deepEqual(runs, ['a1', 'b2', 'c3'])
    })
  })
})
