import { expect, it } from 'vitest'
import { memory } from '../backends/memory.ts'
import { createElection } from '../election/election.ts'
import { createJobs } from '../jobs/index.ts'
import { createSpread } from '../spread/index.ts'
import { oddDataDir } from './suspicious-names.ts'

it.each([
  ['~/data', ['only a shell']],
  ['$HOME/data', ['only a shell']],
  ['/var/lib/data ', ['has spaces']],
  ['"/var/lib/data"', ['has spaces, quotes']],
  ['\ufeff/data', [String.raw`"\ufeff/data"`]],
  ['~data', []],
  ['/var/lib/my data', []],
  [undefined, []],
])('the data folder %j gets the warnings %j', (dataDir, expected) => {
  const messages = oddDataDir(dataDir).flatMap((warning) => warning?.message ?? [])
  expect(messages).toEqual(expected.map((words) => expect.stringContaining(words)))
})

it.each(['billing ', ' billing', 'billing\u00a0'])('the name %j can be read, but not led', async (name) => {
  const backend = memory()
  const refusal = { code: 'INVALID_NAME', message: expect.stringContaining('stop all replicas first') }
  const election = createElection({ name, backend })
  for (const campaign of [
    () => election.lead(() => 1),
    () => election.tryLead(() => 1),
    () => election.start(),
  ])
    await expect(campaign()).rejects.toMatchObject(refusal)
  expect(await election.current()).toMatchObject({ type: 'vacant' })
  expect(() => createJobs({ name, backend })).toThrow(expect.objectContaining(refusal))
  expect(() => createSpread({ name, backend })).toThrow(expect.objectContaining(refusal))
  await backend.close()
})
