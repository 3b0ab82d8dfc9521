import { expect, it, onTestFinished, vi } from 'vitest'
import { ScriptedArbiter } from '../../test/support/scripted-arbiter.ts'
import { createElection } from './election.ts'

const listeners = () => process.listeners('exit').filter(({ name }) => name === 'releaseAll')

function stage(releaseAtExit: () => void) {
  const arbiter = new ScriptedArbiter()
  arbiter.releaseAtExit = releaseAtExit
  const lead = async (name: string, releaseOnExit?: boolean) => {
    const election = createElection({ name, backend: arbiter.backend, releaseOnExit })
    onTestFinished(() => election.close())
    const winning = election.campaign()
    await arbiter.clock.advanceAsync(0)
    arbiter.candidacy.win(1n)
    return winning
  }
  return { lead, clock: arbiter.clock }
}

it('invalidates all leaderships before it releases their session, and ignores a failure', async () => {
  const validAtRelease: boolean[] = []
  const { lead, clock } = stage(() => {
    validAtRelease.push(...held.map(({ isValid }) => isValid()))
    throw new Error('the socket is closed')
  })
  const held = [await lead('a'), await lead('b')]
  expect(listeners()).toHaveLength(1)
  listeners()[0]!(0)
  expect(validAtRelease).toEqual([false, false])
  await clock.advanceAsync(1)
  expect(listeners()).toEqual([])
})

it('keeps a session while one of its leaderships has opted out', async () => {
  const release = vi.fn()
  const { lead, clock } = stage(release)
  await lead('a')
  const kept = await lead('b', false)
  listeners()[0]!(0)
  expect(release).not.toHaveBeenCalled()
  await kept.resign()
  await clock.advanceAsync(0)
  listeners()[0]!(0)
  expect(release).toHaveBeenCalledOnce()
})
