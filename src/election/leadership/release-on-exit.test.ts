import { expect, it, onTestFinished, vi } from 'vitest'
import { ScriptedArbiter } from '../../../test/support/scripted-arbiter.ts'
import { createElection } from '../election.ts'
import type { ElectionOptions } from '../options.ts'
import type { Leadership } from './leadership.ts'

function exit(): void {
  for (const listener of process.listeners('exit')) if (listener.name === 'releaseAll') listener(0)
}

function stage(releaseAtExit: () => void) {
  const arbiter = new ScriptedArbiter()
  arbiter.releaseAtExit = releaseAtExit
  const lead = async (name: string, options: Partial<ElectionOptions> = { releaseOnExit: true }) => {
    const election = createElection({ name, backend: arbiter.backend, ...options })
    onTestFinished(() => election.close())
    const winning = election.campaign()
    await arbiter.clock.advanceAsync(0)
    arbiter.candidacy.win(1n)
    return winning
  }
  return { lead, clock: arbiter.clock }
}

it('aborts all leaderships before it releases their session, and ignores a failure', async () => {
  const validAtRelease: boolean[] = []
  const { lead, clock } = stage(() => {
    validAtRelease.push(...held.map(({ isValid, signal }) => isValid() || !signal.aborted))
    throw new Error('the socket is closed')
  })
  const held = [await lead('a'), await lead('b')]
  exit()
  expect(validAtRelease).toEqual([false, false])
  await clock.advanceAsync(1)
  exit()
  expect(validAtRelease).toHaveLength(2)
})

it('aborts leaseSignal before the release, although the work has not stopped', async () => {
  const atRelease: boolean[] = []
  const leadership: Leadership = await stage(() => atRelease.push(leadership.leaseSignal.aborted)).lead('a')
  exit()
  expect(atRelease).toEqual([true])
  expect(leadership.leaseSignal.reason).toMatchObject({ details: { reason: 'resigned' } })
})

it.each([
  ['time', false],
  ['token', true],
] as const)('by default, an exit in %s mode releases: %s', async (exclusivity, releases) => {
  const release = vi.fn()
  const { signal } = await stage(release).lead('a', { exclusivity })
  exit()
  expect([signal.aborted, release.mock.calls.length > 0]).toEqual([releases, releases])
})

it('keeps a session while one of its leaderships has opted out', async () => {
  const release = vi.fn()
  const { lead, clock } = stage(release)
  await lead('a')
  const kept = await lead('b', { releaseOnExit: false })
  exit()
  expect(release).not.toHaveBeenCalled()
  await kept.resign()
  await clock.advanceAsync(0)
  await lead('c')
  exit()
  expect(release).toHaveBeenCalledOnce()
})
