/** The delays of retries, in ms after each failure in a row, and the margin of `--once-per`. */
import { createMandate } from '../../src/app/index.ts'
import { RestartPause } from '../../src/cli/commands/run/restart.ts'
import { toleranceMs } from '../../src/cli/commands/run/skip-rule.ts'
import { NO_RETRIES, retryDelayMs } from '../../src/election/work/work-retries.ts'
import { testCluster } from '../../src/testing/index.ts'

/** After this many failures, each delay has stopped growing. */
const FAILURES = Array.from({ length: 10 }, (_, at) => at + 1)

export async function delays(): Promise<string[]> {
  const ofWork = (chance: number) =>
    FAILURES.map((recent) => retryDelayMs({ ...NO_RETRIES, recent }, { next: () => chance, id: () => '' }))
  const pause = new RestartPause()
  const lines = Object.entries({
    job: await ofJob(),
    'work at-least': ofWork(0),
    'work at-most': ofWork(1),
    restart: FAILURES.map(() => pause.after(0, 1)),
  }).map(([name, all]) => `delay ${name} ${all.join(' ')}`)
  const margins = Object.entries({ '1m': 60_000, '1h': 3_600_000, '24h': 86_400_000, '7d': 604_800_000 })
  return [...lines, ...margins.map(([window, ms]) => `margin --once-per ${window} ${toleranceMs(ms)}`)]
}

/** The times that the job's record announces, which leave out the head start of other replicas. */
async function ofJob(): Promise<number[]> {
  const cluster = testCluster({ leaseMs: 600_000 })
  const shop = createMandate({ name: 'shop', backend: cluster.process('a').backend })
  let attempts = 0
  const fail = (): never => {
    throw new Error(`failure ${++attempts}`)
  }
  shop.every('report', '20d', fail, { retries: FAILURES.length })
  const all: number[] = []
  for (const failure of FAILURES) {
    await cluster.until(() => attempts === failure, 86_400_000)
    await cluster.advance(100)
    const { retryAt, endedAt } = (await cluster.run(shop.last('report')))!
    all.push(retryAt! - endedAt!)
  }
  await cluster.run(shop.close())
  return all
}
