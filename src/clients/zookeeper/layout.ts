/** The paths below the chroot, and their ACLs, for the backend and its guard. */
import type { Acl } from './records.ts'

/**
 * Contains the id of this data. Its children are the metadata of candidates, named by the guid in the candidate's
 * znode.
 */
export const ownPath = '/.mandate'

/** Contains the candidates of one election as znodes that end with their sessions. */
export function electionPath(election: string): string {
  return `/${election}`
}

export type AclPolicy = 'open' | 'creator'

const ALL = 31
const READ = 1

/** `creator`: all permissions for the same credentials, reading for everybody. */
export function aclOf(policy: AclPolicy): readonly Acl[] {
  if (policy === 'open') return [{ perms: ALL, scheme: 'world', id: 'anyone' }]
  return [
    { perms: ALL, scheme: 'auth', id: '' },
    { perms: READ, scheme: 'world', id: 'anyone' },
  ]
}
