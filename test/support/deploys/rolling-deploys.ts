/** Rolling deploys of an application whose work needs longer than a lease to stop. */
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { peerIds, type PeerId } from '../../cli/cluster.ts'
import { Stage, until, type Mandate } from '../../cli/processes.ts'

/** The lease is longer than the usual stalls of a busy machine. */
const TIMES = { leaseMs: 6000, slowMs: 8000, everyMs: 10_000 }
const DEPLOYS = 2

/** `start` starts the store, and returns the environment of each replica. */
export function testRollingDeploys(
  start: (stage: Stage) => Promise<(id: PeerId) => NodeJS.ProcessEnv>,
): void {
  it('rolling deploys neither overlap slow work nor lose a tick', { timeout: 300_000 }, async () => {
    const stage = new Stage()
    onTestFinished(() => stage.close())
    stage.program = fileURLToPath(new URL('replica.mjs', import.meta.url))
    const envOf = await start(stage)
    const all: Mandate[] = []
    const logs = (): string => all.map(({ stdout, stderr }) => stdout + stderr).join('\n')
    const launch = (id: PeerId): Mandate => {
      all.push(stage.start([JSON.stringify(TIMES)], envOf(id)))
      return all.at(-1)!
    }
    const ready = (replica: Mandate): Promise<void> =>
      until(() => replica.told('ready').length > 0, 'a replica to start', logs)
    const told = (...events: string[]) =>
      all
        .flatMap((replica) => events.flatMap((event) => replica.told(event)))
        .toSorted((one, other) => Number(one['at']) - Number(other['at']))
    const next = async (event: string): Promise<void> => {
      const before = told(event).length
      await until(() => told(event).length > before, `the next '${event}'`, logs)
    }

    const replicas = new Map(peerIds.map((id) => [id, launch(id)]))
    await Promise.all([...replicas.values()].map(ready))
    for (let deploy = 0; deploy < DEPLOYS; deploy++) {
      // Each deploy begins with the replica whose run has just started.
      await next('runs')
      const runsJob = (replica: Mandate): number =>
        replica.told('runs').length - replica.told('has run').length
      for (const [id, old] of [...replicas].toSorted(([, one], [, other]) => runsJob(other) - runsJob(one))) {
        old.kill('SIGTERM')
        expect(await old.ended, logs()).toBe(0)
        replicas.set(id, launch(id))
        await ready(all.at(-1)!)
      }
    }
    await next('has run')

    for (const pair of [
      ['leads', 'has led'],
      ['runs', 'has run'],
    ]) {
      const events = told(...pair).map(({ event }) => event)
      expect(events.length, logs()).toBeGreaterThan(2 * DEPLOYS)
      expect(events, logs()).toEqual(events.map((_, index) => pair[index % 2]))
    }
    const ticks = told('has run').map(({ tick }) => Number(tick))
    expect(ticks, logs()).toEqual(ticks.map((_, index) => ticks[0]! + index * TIMES.everyMs))
  })
}
