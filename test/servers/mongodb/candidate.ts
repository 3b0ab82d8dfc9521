import { onTestFinished } from 'vitest'
import { mongodb, type MongodbOptions } from '../../../src/backends/mongodb.ts'
import { createElection } from '../../../src/election/election.ts'

/** A candidate with its own backend, which is closed after the current test. */
export function candidate(id: string, options: MongodbOptions) {
  const backend = mongodb({ onBackgroundFailure: () => undefined, ...options })
  const election = createElection({ name: 'billing', candidate: { id }, backend })
  onTestFinished(() => election.close())
  return election
}
