import assert from 'node:assert/strict'

import type { CandidacyRequest } from '../../contract/backend.ts'
import type { Member } from './member.ts'
import type { RecordedCandidacy } from './recorded-candidacy.ts'
import type { Scene } from './scene.ts'

/** The error of a request that must be refused. The backend may throw it, or end the candidacy with it. */
export async function refusalOf(
  scene: Scene,
  member: Member,
  request: Partial<CandidacyRequest>,
): Promise<unknown> {
  let candidacy: RecordedCandidacy
  try {
    candidacy = member.enter(request)
  } catch (error) {
    return error
  }
  await answered(scene, candidacy)
  const shown = JSON.stringify(request).slice(0, 80)
  assert.equal(candidacy.end?.reason, 'refused', `a candidacy with ${shown} is refused`)
  return candidacy.end?.cause
}

/** Waits until the backend has answered `candidacy` in any way. */
export function answered(scene: Scene, candidacy: RecordedCandidacy): Promise<void> {
  return scene.until(
    `${candidacy.label} is answered`,
    () => candidacy.end !== undefined || candidacy.grant !== undefined || candidacy.hasWaited,
  )
}
