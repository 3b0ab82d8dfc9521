/**
 * Replicas report stuck and abandoned work in the metadata of elections. A report ends with its replica, so these stories
 * keep the writer alive while the CLI of the other release reads it.
 */
import { describe, it, type ExpectStatic } from 'vitest'
import { Deployment, SLOWLY, type Replica } from './deployment.ts'
import { built, checkout, has, isCheckout, promisedVersions, type Build } from './releases.ts'
import { storesOf, TEST_OPTIONS } from './stores.ts'

interface Scene {
  readonly expect: ExpectStatic
  readonly deployment: Deployment
  readonly writer: Build
  readonly reader: Build
  /** Two replicas of the writer. */
  readonly replicas: readonly [Replica, Replica]
}

async function statusOf({ deployment, reader }: Scene, name: string): Promise<Record<string, unknown>> {
  const { stdout } = await deployment.mandate(reader, 'status', name, '--json')
  return JSON.parse(stdout) as Record<string, unknown>
}

/** One replica joins four reports in one side election, so the other needs a second one. */
async function cancelledRuns(scene: Scene): Promise<void> {
  const { expect, replicas } = scene
  const [first, second] = replicas
  async function abandon(replica: Replica, job: string) {
    await replica.call('ignoreStop', job, Date.now())
    await replica.call('control', 'cancel', job)
    return expect.objectContaining({ kind: 'abandoned', election: `jobs.job.${job}`, replica: replica.id })
  }
  const keysOf = async (election: string) => Object.keys(await first.call('metadataOf', election))

  const failures = await Promise.all(['sync', 'mail', 'export', 'import'].map((job) => abandon(first, job)))
  const keys = ['', 'mandate.2.', 'mandate.3.', 'mandate.4.'].map((prefix) => `${prefix}mandate.election`)
  await expect.poll(() => keysOf('jobs.jobs.failure-report'), SLOWLY).toEqual(expect.arrayContaining(keys))
  failures.push(await abandon(second, 'report'))
  await expect
    .poll(() => keysOf('jobs.jobs.failure-report.2.failure-report'), SLOWLY)
    .toContain('mandate.election')
  await expect
    .poll(() => statusOf(scene, 'jobs'), SLOWLY)
    .toHaveProperty('failures', expect.arrayContaining(failures))
}

/** The last replica of a spread gives up its plan when it stops, so only its report leads to the key that is stuck. */
async function stuckKey(scene: Scene): Promise<void> {
  const { expect, replicas } = scene
  await replicas[0].call('closeStuckSpread', 'tenants', 'acme')
  await expect
    .poll(() => replicas[0].call('metadataOf', 'tenants.spread.plan.failure-report'), SLOWLY)
    .toHaveProperty(['mandate.slowSlot'])
  await expect
    .poll(() => statusOf(scene, 'tenants'), SLOWLY)
    .toMatchObject({ spreads: [{ stuck: [{ kind: 'stuck', key: 'acme', replica: replicas[0].id }] }] })
}

/** A start must not skip the window with exit code 0 while its run is being stopped. */
async function stoppingCommand({ expect, deployment, writer, reader, replicas }: Scene): Promise<void> {
  const run = ['run', 'backup', '--once-per', '24h']
  // Under a short lease, the command would soon be reported as stuck, which also tells the next start that it is stopping.
  const patiently = ['--lease', '5m', '--stop-timeout', '5m']
  const command = ['sh', '-c', `trap '' TERM; echo began; while kill -0 $PPID; do sleep 1; done`]
  const holder = deployment.startMandate(writer, ...run, ...patiently, '--', ...command)
  await expect.poll(() => holder.stdout, SLOWLY).toBe('began\n')
  holder.kill('SIGTERM')
  await expect
    .poll(() => replicas[0].call('metadataOf', 'backup'), SLOWLY)
    .toHaveProperty(['mandate.stoppingSince'])
  const next = await deployment.mandate(reader, ...run, '--lease', '3s', '--wait', '0s', '--', 'echo', 'ran')
  expect(next, next.stderr).toMatchObject({ code: 75, stdout: '' })
}

const versions = promisedVersions.filter((version) => has(version, 'reports') && !isCheckout(version))

describe.each(versions)('the checkout and %s', (version) => {
  // A database lists its elections, whereas on `local` the reader has to follow their names.
  const cases = storesOf(version)
    .filter((store) => store === 'postgres' || store === 'local')
    .flatMap((store) => (['release', 'checkout'] as const).map((author) => ({ store, author })))

  it.for(cases)(
    'agree on the reports that the $author writes on $store',
    TEST_OPTIONS,
    async ({ store, author }, { expect, onTestFailed, onTestFinished }) => {
      const release = await built(version)
      const [writer, reader] = author === 'release' ? [release, checkout] : [checkout, release]
      const deployment = await Deployment.on(store)
      onTestFinished(() => deployment.close())
      onTestFailed(() => console.log(deployment.logs))
      const replicas = [deployment.start(writer, 'a'), deployment.start(writer, 'b')] as const
      const scene = { expect, deployment, writer, reader, replicas }
      await Promise.all([cancelledRuns(scene), stuckKey(scene), stoppingCommand(scene)])
      expect(deployment.damage).toEqual([])
    },
  )
})
