import { subjectBehind, type KnownWork } from '../../diagnosis/subjects.ts'

/** The name whose dashboard may act on this election: its application's, its spread's, or else its own. */
export function ownerOf(election: string, work: KnownWork): string {
  const { kind, name, application } = subjectBehind(election, work)
  return application ?? (kind === 'spread' ? name : election)
}
