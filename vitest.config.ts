import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { findServer, obtainableServers, otherServers, serverNames } from './scripts/servers.mjs'

// Tests of a real server are in the folder of its name. Without it they are not run, and the summary says so; where all
// servers are required they stay in, and fail, unless nothing on earth gives this machine that server.
const required = process.env['MANDATE_REQUIRE_SERVERS'] === 'all' ? obtainableServers() : []
const absent = serverNames.filter((name) => !required.includes(name) && findServer(name) === undefined)

/** `npm test` prints only its progress and failures. Run a file with `npx vitest` to see the warnings that it causes. */
const isQuiet = process.env['npm_lifecycle_event'] === 'test'
const hiddenWarnings = isQuiet ? ['MandateWarning', 'Warning'] : []

/** What `npm test` leaves to `npm run test:all`: much computing, and processes whose timing needs a quiet machine. */
const long = ['{src,simulator,playground,test}/**/*.long.test.ts']

/** Small files that take long, because they run whole suites or models. */
const SLOW_FILES = /(conformance|faults|-model|src\/backends\/(raft|paxos|bully))(\.long)?\.test\.ts$/

/** In a new clone Vitest starts with the largest files. A slow file would then run last, with the other workers idle. */
class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (SLOW_FILES.test(moduleId) ? 0 : 1)
    const sorted = await super.sort(files)
    return sorted.toSorted((a, b) => a.project.name.localeCompare(b.project.name) || rank(a) - rank(b))
  }
}

export default defineConfig({
  test: {
    pool: 'forks',
    // For two cores. A third of the time is spent on waiting for processes and clocks, so four workers keep them busy.
    maxWorkers: 4,
    // Some start a dozen processes one after the other, each of which takes ten seconds where the load is 30.
    testTimeout: 120_000,
    hookTimeout: 180_000,
    sequence: { sequencer: SlowFirst },
    // The simulated clusters make much short-lived garbage.
    execArgv: ['--max-semi-space-size=64', ...hiddenWarnings.map((type) => `--disable-warning=${type}`)],
    // Processes that start from the sources would otherwise strip their types again each time.
    env: { NODE_COMPILE_CACHE: `${import.meta.dirname}/.cache/compiled` },
    expect: { poll: { timeout: 30_000 } },
    teardownTimeout: 10_000,
    reporters: [
      isQuiet ? 'minimal' : 'default',
      ['./scripts/summary-reporter.mjs', { absent, showsDots: isQuiet }],
    ],
    // Code that runs in a child process or a worker thread is not counted.
    coverage: {
      include: ['src/**/*.ts'],
      exclude: ['**/*.generated.ts'],
      reporter: ['text-summary', 'html', 'json-summary'],
      reportsDirectory: '.cache/coverage',
      reportOnFailure: true,
    },
    projects: [
      {
        extends: true,
        test: {
          name: 'quick',
          include: ['{src,simulator,playground}/**/*.test.ts', 'test/**/*.test.ts'],
          exclude: ['**/node_modules/**', ...long],
          // Test files leave nothing behind in their process, so they share the modules that they import: a third less time.
          isolate: false,
          unstubEnvs: true,
        },
      },
      {
        extends: true,
        test: {
          name: 'long',
          include: long,
          exclude: [
            '**/node_modules/**',
            ...absent.map((name) => `test/servers/${name}/**`),
            ...(absent.includes('pgbouncer') ? ['test/servers/postgres/ordinary-setups.long.test.ts'] : []),
            ...(['postgres', 'pgbouncer', 'redis'].some((name) => absent.includes(name))
              ? ['test/upgrade/**']
              : []),
          ],
        },
      },
      ...otherServers().map(({ name, insteadOf }) => ({
        extends: true as const,
        test: {
          name,
          include: [`test/servers/${insteadOf}/**/*.test.ts`],
          exclude: ['**/routine-maintenance.long.test.ts'],
          env: { TEST_SERVER: name },
        },
      })),
    ],
  },
})
