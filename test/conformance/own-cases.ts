/**
 * Safety rules that hold for every store. They are not in `mandate/testing`, because a new case there could fail the
 * suites of custom backends that pass today.
 */
import { expect } from 'vitest'
import { MEMO_STORED } from '../../src/contract/memo.ts'
import { runCase } from '../../src/testing/conformance.ts'
import { ELECTION } from '../../src/testing/conformance/member.ts'
import type { Scene } from '../../src/testing/conformance/scene.ts'
import type { ConformanceCase, ConformanceSetup } from '../../src/testing/conformance/setup.ts'
import { theme } from '../../src/testing/conformance/theme.ts'
import { watchedTriggers } from './watched-triggers.ts'

const call = { signal: new AbortController().signal }

/** The warden of a killed `mandate run` may be slow, so that its release arrives after a successor has won. */
async function releaseLate(scene: Scene, successorId: string): Promise<void> {
  const former = await scene.join('a')
  await former.enter().wins()
  const ticket = former.session.ticket!()
  await former.close()
  const successor = await scene.leader(successorId)
  const warden = await scene.process('warden')
  await scene.outcome('releaseSession()', warden.releaseSession!(ticket, call))
  const standby = await scene.enter('standby')
  await scene.stays('the successor leads', scene.leaseMs, () => successor.leads && !standby.leads)
}

const definitions = theme('stale requests', ({ it }) => {
  it('the ticket of a replaced leader frees nothing', (scene) => releaseLate(scene, 'b'))

  it('the ticket of a restarted leader frees nothing', (scene) => releaseLate(scene, 'a'))

  it('of the writers that have read the same memo, at most one replaces it', async (scene) => {
    const leader = await scene.join('a')
    const token = await leader.enter().wins()
    const memo = leader.backend.memo!
    const read = () => scene.outcome('read()', memo.read(ELECTION, call))
    // On Kubernetes, a write can lose against a renewal.
    for (let attempt = 0; attempt < 5 && (await read()) === null; attempt++)
      await scene.outcome('write()', memo.write(ELECTION, { from: null, to: 'first', token }, call))
    expect(await read()).toBe('first')
    const texts = ['one', 'two', 'three', 'four']
    const writes = texts.map((to) => memo.write(ELECTION, { from: 'first', to, token }, call))
    const results = await scene.outcome('the writes', Promise.all(writes))
    const confirmed = texts.filter((_, index) => results[index] === MEMO_STORED)
    expect([[], [await read()]]).toContainEqual(confirmed)
  })
})

/** The cases for a backend with tickets and memos. */
export function ownCases(setup: ConformanceSetup, { watchesMemos = false } = {}): readonly ConformanceCase[] {
  return [...definitions, ...(watchesMemos ? watchedTriggers : [])].map((definition) => ({
    theme: definition.theme,
    name: definition.claim,
    skipped: undefined,
    run: async () => void (await runCase(setup, definition, 'time')),
  }))
}
