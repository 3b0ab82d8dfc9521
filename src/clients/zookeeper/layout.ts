/** The paths below the chroot, and their ACLs, for the backend and its guard. */
import type { Acl } from './records.ts'

/**
 * The znode that identifies this data set. Its children hold the candidates' metadata, and are named by the
 * guid in each candidate's znode.
 */
export const ownPath = '/.mandate'

/** Returns the znode whose ephemeral children are the candidates of an election. */
export function electionPath(election: string): string {
  return `/${election}`
}

export type AclPolicy = 'open' | 'creator'

const ALL = 31
const READ = 1

/** The `creator` policy grants all permissions to the same credentials, and read access to everybody. */
export function aclOf(policy: AclPolicy): readonly Acl[] {
  if (policy === 'open') return [{ perms: ALL, scheme: 'world', id: 'anyone' }]
  return [
    { perms: ALL, scheme: 'auth', id: '' },
    { perms: READ, scheme: 'world', id: 'anyone' },
  ]
}
