/** Lets a test name a leadership as the application does, instead of by the name under which it is stored. */
import { isFailureElection } from '../contract/failure-names.ts'
import { belongsToLocks, lockElectionName } from '../lock-contract/stored-names.ts'
import { isStoredAsLock } from '../lock-contract/recognition.ts'
import { storedNameOf } from '../contract/members.ts'
import { spreadOfElection } from '../contract/spread-names.ts'
import { jobElection } from '../jobs/format/names.ts'

/** Returns a test of whether an election is that of the loop, job or lock `name`, in any application. */
export function electionsOf(name: string): (election: string) => boolean {
  const endings = [storedNameOf('', 'loop', name), jobElection('', name), lockElectionName('', name)]
  return (election) => election === name || endings.some((ending) => election.endsWith(ending))
}

/** False for the elections that Mandate holds for its own purposes. A spread's slot counts only once it has a key. */
export function leadsWork(election: string): boolean {
  if (belongsToLocks(election)) return isStoredAsLock(election)
  return !isFailureElection(election) && spreadOfElection(election) === undefined
}
