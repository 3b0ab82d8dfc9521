/**
 * Rules that hold for every store. They are not in `mandate/testing`, because a new case there could fail the
 * suites of custom backends that pass today.
 */
import { expect } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import { MEMO_STORED } from '../../src/contract/memo.ts'
import { isMandateError, MandateError } from '../../src/errors.ts'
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

/** Callers decide by `isMandateError()` and the code, so a client's own error would pass for a bug in their program. */
const outages = theme('an outage', ({ it }) => {
  it("lets no error of the store's client through", async (scene) => {
    const leader = await scene.join('a')
    const token = await leader.enter().wins()
    const ticket = (await scene.join('gone')).session.ticket?.()
    const reader = { backend: await scene.process('reader') }
    await scene.outcome('read()', reader.backend.memo!.read(ELECTION, call))
    const newcomer = { backend: await scene.process('newcomer') }
    const processes = { leader, reader, newcomer }
    for (const process of Object.values(processes)) await scene.disconnect(process)

    const foreign: string[] = []
    const answers: Promise<unknown>[] = []
    const ending = new AbortController()
    const o = { signal: ending.signal }
    const ask = (who: string, via: Backend): void => {
      const requests = {
        read: () => via.memo!.read(ELECTION, o),
        write: () => via.memo!.write(ELECTION, { from: null, to: 'first', token }, o),
        listElections: () => via.listElections?.(o),
        requestHandover: () => via.requestHandover?.({ election: 'other', token, to: null }, o),
        releaseSession: () => ticket && via.releaseSession?.(ticket, o),
        share: async () => (await via.share({ candidateId: `${who}-2` }, o)).leave(o),
        shareObserver: async () => (await via.shareObserver(o)).leave(),
      }
      for (const [name, request] of Object.entries(requests)) {
        const rejected = (error: unknown): void => {
          if (!isMandateError(error)) foreign.push(`${name}() of the ${who}: ${String(error)}`)
        }
        answers.push(Promise.try<unknown, []>(request).catch(rejected))
      }
    }
    // The first requests time out, and the later ones learn that their session has expired meanwhile.
    for (let round = 0; round < 2; round++) {
      for (const [who, process] of Object.entries(processes)) ask(who, process.backend)
      await scene.advance(2 * scene.leaseMs)
    }
    for (const process of Object.values(processes)) await scene.reconnect(process)
    await scene.advance(scene.leaseMs)
    ending.abort(new MandateError('CLOSED', 'the case is over', { what: 'backend' }))
    await scene.settles('the requests', Promise.all(answers), scene.expiryMs)
    expect(foreign).toEqual([])
  })
})

/** The cases for a backend with tickets and memos. */
export function ownCases(setup: ConformanceSetup, { watchesMemos = false } = {}): readonly ConformanceCase[] {
  const hasNetwork = setup.absent?.disconnect === undefined
  const chosen = [...definitions, ...(hasNetwork ? outages : []), ...(watchesMemos ? watchedTriggers : [])]
  return chosen.map((definition) => ({
    theme: definition.theme,
    name: definition.claim,
    skipped: undefined,
    run: async () => void (await runCase(setup, definition, 'time')),
  }))
}
