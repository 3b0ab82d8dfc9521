/**
 * The table of incidents, which runs on every backend that processes can share. Each row brings about a known truth
 * with real replicas, and checks again after the repair. `status --check`, `readStatus()`, the mounted dashboard, the
 * observers and a leader's own page must all report the same problems, and the metrics must show their signs.
 */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { Stage, until } from '../../cli/processes.ts'
import type { Mandate } from '../../cli/processes.ts'
import { eventually, FINE, Observer, ReadingApplication, repair, Scene } from './scene.ts'
import type { IncidentStore, Row } from './scene.ts'
import { silentRows } from './silent-rows.ts'
import { FORCED_ROWS, STUCK_ROWS } from './stuck-rows.ts'

// The rows mostly wait, but each has up to four processes, and other files run beside this one.
vi.setConfig({ maxConcurrency: 3, testTimeout: 400_000 })

function kill(replica: Mandate): Promise<unknown> {
  replica.kill('SIGKILL')
  return replica.ended
}

const ROWS: readonly Row[] = [
  [
    'healthy',
    'all is fine, also after a rolling deploy',
    async (scene) => {
      const old = scene.replica('healthy-1', ['election', 'job', 'spread'])
      await scene.exports('mandate_election_leader{election="healthy",leader="healthy-1"} 1')
      await scene.job('trigger', 0)
      await scene.exports('mandate_spread_replica_keys{spread="healthy",replica="healthy-1"} 2')
      await scene.expect(FINE)
      scene.replica('healthy-2', ['election', 'job', 'spread'])
      await scene.exports('mandate_spread_replica_keys{spread="healthy",replica="healthy-2"}')
      old.kill('SIGTERM')
      await scene.exports('mandate_election_leader{election="healthy",leader="healthy-2"} 1')
      expect(await scene.observer.get('/metrics')).toMatch(/^mandate_election_handovers_total\S+ [1-9]/m)
      await scene.expect(FINE)
    },
  ],
  [
    'outbox',
    'all replicas of an election are killed',
    async (scene) => {
      const replica = scene.replica('outbox-1', ['election'])
      await scene.exports('leader="outbox-1"')
      await kill(replica)
      await scene.expect({ problems: [/has no leader/], signs: ['election vacant'] }, { needsName: true })
      scene.replica('outbox-2', ['election'])
      await scene.expect(FINE)
    },
  ],
  [
    'shards',
    'all replicas of a spread are killed',
    async (scene) => {
      const replica = scene.replica('shards-1', ['spread'])
      await scene.exports('mandate_spread_replica_keys{spread="shards",replica="shards-1"} 2')
      await kill(replica)
      await scene.expect({ problems: [/^Spread 'shards' has no plan/], signs: ['spread overdue'] })
      scene.replica('shards-2', ['spread'])
      await scene.expect(FINE)
    },
  ],
  [
    'shop',
    "an application's only replica is killed, and its successor stops cleanly",
    async (scene) => {
      const keysOn = (replica: string) =>
        scene.exports(`mandate_spread_replica_keys{spread="shop.keys.tenants",replica="${replica}"} 2`)
      const replica = scene.replica('shop-1', ['application'])
      await keysOn('shop-1')
      await scene.expect(FINE)
      await kill(replica)
      await scene.expect({
        problems: [
          /^Loop 'relay' of 'shop' (is not run|has no leader, because shop-1)/,
          /^Spread 'tenants' of 'shop' has no plan/,
        ],
        signs: ['election vacant', 'spread overdue'],
      })
      const successor = scene.replica('shop-2', ['application'])
      await keysOn('shop-2')
      await scene.expect(FINE)
      successor.kill('SIGTERM')
      await successor.ended
      const stopped = { stoppedAt: expect.any(Number) as unknown, health: { state: 'fine' } }
      expect(JSON.parse((await scene.status('shop')).stdout)).toMatchObject({
        loops: [{ name: 'shop', loop: 'relay', election: 'shop.loop.relay', replica: null, ...stopped }],
        spreads: [{ name: 'shop.keys.tenants', ...stopped }],
      })
      await scene.expect(FINE)
      const pausing = scene.mandate('job', 'pause', 'shop', 'relay')
      expect(await pausing.ended).not.toBe(0)
      expect(pausing.stderr).toContain('mandate resign shop.loop.relay')
      for (const member of ['relay', 'tenants']) {
        const forgetting = scene.mandate('job', 'forget', 'shop', member, '--json')
        expect(await forgetting.ended).toBe(0)
        expect(JSON.parse(forgetting.stdout)).toMatchObject({ outcome: 'forgotten', job: null })
      }
      const { code, stdout } = await scene.status('shop')
      expect([code, stdout]).toEqual([0, expect.not.stringMatching(/relay|tenants/)])
    },
  ],
  [
    'billing',
    "the leader's work keeps failing, until its replica is killed and replaced",
    async (scene) => {
      const replica = scene.replica('billing-1', ['election'], ['election'])
      await scene.expect({
        problems: [/^Election 'billing' has had failing work on billing-1 .*: no paper for the election$/],
        signs: ['work failing on billing-1: no paper for the election'],
      })
      await kill(replica)
      scene.replica('billing-2', ['election'])
      await scene.expect(FINE)
    },
  ],
  [
    'deaf',
    "a command does not stop, which its leader's own page shows too",
    async (scene) => {
      const script = `trap '' TERM; echo $$; exec sleep 600`
      const { run, page, press } = await scene.runWithPage('deaf-1', 'sh', '-c', script)
      await until(
        () => run.stdout.includes('\n'),
        'the command',
        () => run.stderr,
      )
      // In a cluster, the key of a replica lacks the role of an operator.
      if (scene.hasPeers) run.kill('SIGTERM')
      else await press('Resign', 'deaf')
      await scene.expect({ problems: [/^Election 'deaf' is held by work on deaf-1/], signs: ['work stuck'] })
      expect(await page()).toMatch(/kills the command with SIGKILL|kill the command on deaf-1/)
      expect(await page()).not.toContain('Resign: deaf')
      process.kill(Number(run.stdout), 'SIGKILL')
      if (scene.hasPeers) scene.replica('deaf-2', ['election'])
      await scene.expect(FINE)
    },
  ],
  [
    'nightly',
    'a job has failed',
    async (scene) => {
      const replica = scene.replica('nightly-1', ['job'], ['job'])
      await scene.job('trigger', 1)
      await scene.expect({
        problems: [/failed .* on nightly-1: no paper for the job$/],
        signs: ['job failing'],
      })
      repair(replica)
      await scene.job('trigger', 0)
      await scene.expect(FINE)
    },
  ],
  [
    'mounted',
    "a job is run and retried from an application's dashboard",
    async (scene) => {
      const replica = scene.replica('mounted-1', ['job'], ['job'])
      const { shows, press } = await scene.mountDashboard()
      await press('Run now')
      await shows('1 problem: mounted-report failed')
      repair(replica)
      await press('Retry')
      await shows('All fine: 1 job')
    },
  ],
  [
    'monthly',
    'a job is paused',
    async (scene) => {
      scene.replica('monthly-1', ['job'])
      await scene.job('pause', 0)
      await scene.expect({ problems: [], signs: ['job paused'] })
      await scene.job('resume', 0)
      await scene.expect(FINE)
    },
  ],
  [
    'retired',
    'the only job is forgotten',
    async (scene) => {
      const replica = scene.replica('retired-1', ['job'])
      await scene.job('trigger', 0)
      replica.kill('SIGTERM')
      await replica.ended
      await scene.job('forget', 0)
      scene.replaceObserver()
      await scene.expect(FINE)
      expect(await scene.observer.get('/metrics')).not.toContain('job_name="retired-report"')
    },
  ],
  [
    'tenants',
    'a key keeps failing',
    async (scene) => {
      const replica = scene.replica('tenants-1', ['spread'], ['spread'])
      await scene.expect({
        problems: [/'south' on tenants-1: no paper for the spread$/],
        signs: ['spread failing'],
      })
      // On the same replica, the key would count as failing until it has run for a minute.
      replica.kill('SIGTERM')
      scene.replica('tenants-2', ['spread'])
      await scene.expect(FINE)
    },
  ],
  [
    'store',
    'a healthy election hides neither the jobs nor the spread of its name',
    async (scene) => {
      const replica = scene.replica('store-1', ['election', 'job', 'spread'], ['job', 'spread'])
      await scene.exports('leader="store-1"')
      await scene.job('trigger', 1)
      await scene.expect({
        problems: [/^Job .* failed/, /^Spread .*'south'/],
        signs: ['job failing', 'spread failing'],
      })
      replica.kill('SIGTERM')
      await replica.ended
      scene.replica('store-2', ['election', 'job', 'spread'])
      await scene.job('trigger', 0)
      await scene.expect(FINE)
    },
  ],
]

/** These take minutes, so a push runs them on one store, and `MANDATE_INCIDENTS=all` on every store. */
const SLOW_ROWS: typeof ROWS = [
  [
    'consumer',
    'every leader crashes, until one lasts a minute',
    async (scene) => {
      await scene.exports('mandate_election_state{election="consumer",state="vacant"} 1')
      let leader = scene.replica('consumer-1', ['election'])
      await scene.exports('leader="consumer-1"')
      for (let crashes = 1; crashes <= 6; crashes++) {
        expect(await scene.observer.get('/metrics')).toContain('_crash_looping{election="consumer"} 0')
        await kill(leader)
        leader = scene.replica(`consumer-${crashes + 1}`, ['election'])
        await scene.exports(`leader="consumer-${crashes + 1}"`)
      }
      await scene.expectOfNamedObserver({ problems: [/has had 6 leaders in a row/], signs: ['crash loop'] })
      await scene.expect(FINE)
    },
  ],
]

export function testIncidents(
  title: string,
  start: () => Promise<IncidentStore>,
  {
    hasSlowRows = process.env['MANDATE_INCIDENTS'] === 'all',
    namesDeadLeaders = false,
    hasDatabaseRows = false,
  } = {},
): void {
  describe(`incidents on ${title}`, () => {
    const stage = new Stage()
    const scenes: Scene[] = []
    let store: IncidentStore
    let wholeStore: Observer | undefined
    let application: ReadingApplication
    const sceneFor = (name: string): Scene => {
      const reader = (name === 'outbox' ? store.outboxReader : undefined) ?? store.reader
      const scene = new Scene(name, { ...store, reader }, { wholeStore, application })
      scenes.push(scene)
      return scene
    }

    beforeAll(async () => {
      store = await start()
      application = new ReadingApplication(stage, store)
      if (store.canList) wholeStore = new Observer(stage, store)
    })
    afterAll(async () => {
      await Promise.all([stage, ...scenes].map((each) => each.close()))
      await store.close()
    })

    it('the store is empty, as with a wrong prefix, and stays so after doctor', async () => {
      const scene = sceneFor('absent')
      await scene.expect({ problems: [/has no leader/], signs: ['election vacant'] }, { needsName: true })
      await scene.stopReaders()
      if (wholeStore === undefined) return
      expect((await stage.finish(['doctor'], store.app)).stdout).toContain('a test election was won')
      const { code, stdout } = await stage.finish(['status', '--check'], store.reader)
      expect(code, stdout).toBe(store.hasPeers ? 0 : 1)
      expect(stdout).not.toContain('mandate-doctor')
      // The other observer may still show what it read before `doctor`.
      const observer = new Observer(stage, store)
      const verdict = store.hasPeers ? /<title>All fine: 3 peers/ : /<title>Nothing is stored: .* prefix/
      await eventually(async () => expect(await observer.get('/ui')).toMatch(verdict))
      expect(await observer.get('/ui')).toContain('readyz: ok')
      expect(await observer.get('/metrics')).toMatch(/^mandate_observer_up 1$/m)
      expect(await observer.get('/metrics')).not.toMatch(/^mandate_election/m)
    })

    const rows = [
      ...(hasSlowRows ? SLOW_ROWS : []),
      ...silentRows({ hasSlowRows, namesDeadLeaders }),
      ...(hasDatabaseRows ? FORCED_ROWS : []),
      ...STUCK_ROWS,
      ...ROWS,
    ]
    for (const [name, what, story] of rows)
      it.concurrent(what, async ({ onTestFailed }) => {
        const scene = sceneFor(name)
        onTestFailed(() => console.error(scene.logs))
        try {
          await story(scene)
        } finally {
          await scene.stopReaders()
        }
      })

    it('without a name, the repaired store has no problems, or a name is asked for', async () => {
      const check = async (): Promise<void> => {
        const { code, stdout } = await stage.finish(['status', '--check'], store.reader)
        expect(code, stdout).toBe(0)
      }
      if (store.canList) await eventually(check)
      else expect((await stage.finish(['serve', '--observe'], store.reader)).code).toBe(64)
    })

    it('the store is down', async () => {
      await Promise.all(scenes.splice(0).map((each) => each.close()))
      const scene = sceneFor('outage')
      scene.replica('outage-1', ['election'])
      await scene.expect(FINE)
      await store.outage.begin()
      for (const observer of [scene.observer, wholeStore ?? scene.observer])
        await eventually(async () =>
          expect(await observer.verdictOn('outage')).toEqual({
            problems: [expect.stringMatching(/^Cannot read the store|^No peer answers|no quorum/)],
            signs: ['blind'],
          }),
        )
      expect(await scene.status('outage')).toMatchObject({ code: store.outageCode ?? 69 })
      await store.outage.end()
      await scene.expect(FINE)
    })

    if (!hasDatabaseRows) return
    // The wait holds back the whole store, so this row runs alone.
    it("a job's long lease holds every lock back after a loss of data", async () => {
      await Promise.all(scenes.splice(0).map((each) => each.close()))
      const scene = sceneFor('yearly')
      scene.replica('yearly-1', ['long lease'])
      await scene.exports('job_name="yearly-report"')
      await scene.expect(FINE)
      await (store.loseData?.() ?? Promise.resolve(store.outage.begin()).then(() => store.outage.end()))
      await scene.expect({
        problems: [
          /^The store holds back every lock .* until .* 'yearly-1-60000ms' has a lease of (60 s|1 min)/,
        ],
        signs: ['held back'],
      })
      await scene.expectWaitOf('60s')
      await scene.expect(FINE)
    })
  })
}
