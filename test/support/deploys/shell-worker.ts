/** Rolling deploys of a shell script under `mandate run`, whose batches are child processes. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { peerIds, type PeerId } from '../../cli/cluster.ts'
import { Stage, until, type Mandate } from '../../cli/processes.ts'

const BATCH = `echo begins $MANDATE_TOKEN >> batches; sleep 0.5 && echo ends $MANDATE_TOKEN >> batches`
const WORKER = `trap 'stop=1' TERM; while [ -z "$stop" ]; do sh -c '${BATCH}'; done`
const DEPLOYS = 2

/** `start` starts the store, and returns the environment of each replica. */
export function testShellWorkerDeploys(
  start: (stage: Stage) => Promise<(id: PeerId) => NodeJS.ProcessEnv>,
): void {
  it('rolling deploys let a shell worker finish each batch', { timeout: 300_000 }, async () => {
    const stage = new Stage()
    onTestFinished(() => stage.close())
    const envOf = await start(stage)
    const file = join(stage.folder, 'batches')
    writeFileSync(file, '')
    const lines = (): readonly string[] => readFileSync(file, 'utf8').split('\n').slice(0, -1)
    const all: Mandate[] = []
    const logs = (): string => all.map(({ stderr }) => stderr).join('\n')
    const launch = async (id: PeerId): Promise<Mandate> => {
      const flags = ['--lease', '30s', '--log-format', 'json']
      const replica = stage.start(['run', 'mailer', ...flags, '--', 'sh', '-c', WORKER], envOf(id))
      all.push(replica)
      await until(() => replica.events('campaigning').length > 0, 'a replica to start', logs)
      return replica
    }

    const replicas = await Promise.all(peerIds.map(launch))
    const isWorking = (replica: Mandate): boolean =>
      lines().at(-1) === `begins ${String(replica.events('elected').at(-1)?.['token'])}`
    // Each step replaces the leader in the middle of a batch.
    for (let step = 0; step < DEPLOYS * peerIds.length; step++) {
      let place = -1
      await until(() => (place = replicas.findIndex(isWorking)) >= 0, 'a batch', logs)
      replicas[place]!.kill('SIGTERM')
      expect(await replicas[place]!.ended, logs()).toBe(0)
      replicas[place] = await launch(peerIds[place]!)
    }

    const batches = lines()
    const tokens = batches.filter((line) => line.startsWith('begins')).map((line) => line.split(' ')[1])
    const whole = tokens.flatMap((token) => [`begins ${token}`, `ends ${token}`])
    expect(batches, logs()).toEqual(whole.slice(0, batches.length))
    expect(new Set(tokens).size).toBeGreaterThanOrEqual(DEPLOYS * peerIds.length)
  })
}
