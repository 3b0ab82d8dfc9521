export default {
  test: {
    include: ['scripts/mutate/judge.mjs'],
    pool: 'forks',
    // The judge has its own limits, which do not depend on the machine's load.
    testTimeout: 0,
    hookTimeout: 0,
    expect: { poll: { timeout: 600_000 } },
    allowOnly: true,
    silent: true,
    execArgv: ['--max-semi-space-size=64', '--no-warnings'],
    server: { deps: { external: [/\.cache\/mutate\//] } },
  },
}
