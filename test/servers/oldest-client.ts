/** What has to work with the oldest version of a client that `peerDependencies` or the manual allows. */
import { createRequire } from 'node:module'
import { expect, onTestFinished } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import { createElection } from '../../src/election/election.ts'
import { createJobs } from '../../src/jobs/index.ts'

const require = createRequire(import.meta.url)
const { peerDependencies, devDependencies } = require('../../package.json') as Record<
  string,
  Record<string, string>
>

/** Loads that version, which is installed as `NAME-oldest`. It has the type of the current one. */
export function oldest<Module>(name: string, entry = ''): Module {
  const least = peerDependencies![name]?.replace('>=', '')
  if (least !== undefined) expect(devDependencies![`${name}-oldest`]).toMatch(new RegExp(`@${least}(\\.0)*$`))
  return require(`${name}-oldest${entry}`) as Module
}

/** Two processes hand over an election and share a job. `open` makes the backend of one process. */
export async function playElectionAndJob(open: () => Backend): Promise<void> {
  const [a, b] = ['a', 'b'].map((id) => {
    const backend = open()
    onTestFinished(() => backend.close())
    const options = { backend, candidate: { id }, logger: false } as const
    return {
      election: createElection({ name: 'billing', ...options }),
      jobs: createJobs({ name: 'jobs', ...options }),
    }
  })
  const first = await a!.election.campaign()
  const next = b!.election.campaign()
  await first.proclaim({ address: 'a:80' })
  await expect.poll(() => b!.election.current()).toMatchObject({ leader: { metadata: { address: 'a:80' } } })
  await first.resign()
  expect((await next).token).toBeGreaterThan(first.token)

  const runs: number[] = []
  for (const tick of [1, 2])
    await Promise.all([a!, b!].map(({ jobs }) => jobs.run('report', tick, () => runs.push(tick))))
  expect(runs).toEqual([1, 2])
  await Promise.all([a!, b!].flatMap(({ election, jobs }) => [jobs.close(), election.close()]))
}
