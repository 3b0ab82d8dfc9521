/** The case for a backend whose memos can be watched. */
import { createJobs, type Jobs } from '../../src/jobs/index.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { ELECTION } from '../../src/testing/conformance/member.ts'
import type { Scene } from '../../src/testing/conformance/scene.ts'
import { theme } from '../../src/testing/conformance/theme.ts'

const DAY_MS = 86_400_000

/** Only polls go by the backend's own lease here, so there is none for over an hour. */
function withoutPolls({ leaseMs, exclusivity }: Scene, id: string, backend: Backend): Jobs {
  Object.assign(backend, { timing: { ...backend.timing, leaseMs: DAY_MS } })
  return createJobs({ name: ELECTION, backend, leaseMs, exclusivity, candidate: { id }, timezone: 'UTC' })
}

export const watchedTriggers = theme('jobs', ({ it }) => {
  it('a trigger starts its run without waiting for a poll', async (scene) => {
    const worker = withoutPolls(scene, 'worker', await scene.process('worker'))
    const web = withoutPolls(scene, 'web', await scene.process('web'))
    let runs = 0
    worker.cron('sync', '0 3 29 2 *', () => void runs++)
    await scene.outcome('the job is registered', worker.trigger('sync'))
    for (const count of [1, 2, 3]) {
      await scene.until(`run ${count} ends`, () => runs === count && worker.state.running.length === 0)
      // The worker reads the controls after a run, which must not be what finds the next trigger.
      await scene.stays('nothing runs', scene.leaseMs / 2, () => runs === count)
      if (count < 3) await scene.outcome('the trigger', web.trigger('sync'))
    }
    await scene.outcome('both end', Promise.all([worker.close(), web.close()]))
  })
})
