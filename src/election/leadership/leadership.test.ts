import { describe, expect, it } from 'vitest'
import { createElection } from '../election.ts'
import type { Leadership } from './leadership.ts'
import { isMandateError } from '../../errors.ts'
import { ScriptedArbiter, settle } from '../../../test/support/scripted-arbiter.ts'

/** With a lease of 1000 ms, a holder counts 1000 * (1 - 0.001) - 1. */
const VALID_MS = 998

async function leading(arbiter = new ScriptedArbiter()) {
  const election = createElection({ name: 'billing', backend: arbiter.backend })
  const campaign = election.campaign()
  await arbiter.clock.advanceAsync(0)
  const { candidacy } = arbiter
  candidacy.win(7n)
  const leadership = await campaign
  return { arbiter, election, candidacy, leadership, clock: arbiter.clock }
}

/** Records the events that a leadership emits as it ends, in order. */
function journal(leadership: Leadership): string[] {
  const seen: string[] = []
  leadership.signal.addEventListener('abort', () => seen.push(`abort, valid ${leadership.isValid()}`))
  void leadership.lost.then((reason) => seen.push(`lost ${reason}, aborted ${leadership.signal.aborted}`))
  return seen
}

it('has bound methods', async () => {
  const { clock, leadership } = await leading()
  const { isValid, assertValid, remainingMs, resign } = leadership
  expect(isValid()).toBe(true)
  expect(remainingMs()).toBe(VALID_MS)
  const resigned = resign()
  await clock.advanceAsync(10)
  await resigned
  expect(isValid()).toBe(false)
  expect(() => assertValid()).toThrow('no longer leads')
})

it('keeps its signal in copies and wrappers', async () => {
  const { leadership } = await leading()
  const { signal } = leadership
  const wrapped = [{ ...leadership }, Object.create(leadership) as Leadership, new Proxy(leadership, {})]
  expect(wrapped.map((each) => each.signal === signal)).toEqual([true, true, true])
})

it('is returned by election.leadership for exactly as long as it is valid', async () => {
  const { clock, election, leadership } = await leading()
  expect([election.isLeader, election.leadership]).toEqual([true, leadership])
  // No timer has fired yet.
  clock.stall(VALID_MS)
  expect([election.isLeader, election.leadership]).toEqual([false, undefined])
  expect(leadership.isValid()).toBe(false)
})

describe('the deadline', () => {
  it('counts from before the request was sent, not from the answer (redlock#299, #283)', async () => {
    const arbiter = new ScriptedArbiter()
    const { clock } = arbiter
    const campaign = createElection({ name: 'billing', backend: arbiter.backend }).campaign()
    await clock.advanceAsync(0)
    const renewal = arbiter.candidacy.renewal()
    clock.advance(700)
    arbiter.candidacy.win(1n, renewal)
    const leadership = await campaign
    expect(leadership.remainingMs()).toBe(VALID_MS - 700)
    clock.advance(VALID_MS - 700 - 0.5)
    expect(leadership.isValid()).toBe(true)
    clock.advance(0.5)
    expect(leadership.isValid()).toBe(false)
    expect(leadership.remainingMs()).toBe(0)
  })

  it('advances with a renewal, and ignores one that was sent earlier', async () => {
    const { clock, candidacy, leadership } = await leading()
    const early = candidacy.renewal()
    clock.advance(400)
    candidacy.on.renewed(candidacy.renewal())
    candidacy.on.renewed(early)
    expect(leadership.remainingMs()).toBe(VALID_MS)
  })

  it('is final once it has passed, even if a renewal was granted in time', async () => {
    const { clock, candidacy, leadership } = await leading()
    const seen = journal(leadership)
    clock.advance(900)
    const late = candidacy.renewal()
    clock.stall(500)
    expect(leadership.isValid()).toBe(false)
    candidacy.on.renewed(late)
    expect(leadership.isValid()).toBe(false)
    await clock.advanceAsync(0)
    expect(seen).toEqual(['abort, valid false', 'lost expired, aborted true'])
  })

  it('ends the leadership in the first timer phase after a stall, before queued packets are read', async () => {
    const { clock, candidacy, leadership } = await leading()
    const seen = journal(leadership)
    clock.advance(900)
    const late = candidacy.renewal()
    clock.afterPoll(() => {
      seen.push('packet read')
      candidacy.on.renewed(late)
    })
    await clock.stallAsync(500)
    await clock.advanceAsync(0)
    expect(seen).toEqual(['abort, valid false', 'lost expired, aborted true', 'packet read'])
  })

  it('makes isValid() false first, and the signal aborts in the next timer phase', async () => {
    const { clock, leadership } = await leading()
    clock.stall(5000)
    expect(leadership.isValid()).toBe(false)
    expect(leadership.signal.aborted).toBe(false)
    await clock.advanceAsync(0)
    expect(leadership.signal.aborted).toBe(true)
  })

  it('has passed after any suspend of the machine, with the reason suspended', async () => {
    const { clock, leadership } = await leading()
    clock.suspend(200)
    expect(leadership.isValid()).toBe(false)
    await clock.advanceAsync(0)
    expect(await leadership.lost).toBe('suspended')
  })

  it('is found expired by the first renewal after a suspend, even if isValid() was not called', async () => {
    const { clock, candidacy, leadership } = await leading()
    clock.suspend(200)
    candidacy.on.renewed(candidacy.renewal())
    expect(leadership.signal.aborted).toBe(true)
    expect(await leadership.lost).toBe('suspended')
  })

  it('has passed after a forward step of the wall clock, and not after a backward step', async () => {
    const { clock, leadership } = await leading()
    clock.stepWall(-3_600_000)
    expect(leadership.isValid()).toBe(true)
    clock.stepWall(7_200_000)
    expect(leadership.isValid()).toBe(false)
    clock.stepWall(-7_200_000)
    expect(leadership.isValid()).toBe(false)
    await clock.advanceAsync(0)
    expect(await leadership.lost).toBe('suspended')
  })
})

describe('the order of events when a leadership ends', () => {
  it('by the backend: isValid(), then the signal, then lost', async () => {
    const { candidacy, leadership } = await leading()
    const seen = journal(leadership)
    candidacy.on.ended({ reason: 'superseded' })
    expect(seen).toEqual(['abort, valid false'])
    await Promise.resolve()
    expect(seen).toEqual(['abort, valid false', 'lost superseded, aborted true'])
    expect(candidacy.calls).toEqual([])
  })

  it('by resign(): the same, before the arbiter gets the release (n8n#8401)', async () => {
    const { candidacy, leadership } = await leading()
    const seen = journal(leadership)
    candidacy.leaves = () => {
      seen.push('arbiter told')
      return Promise.resolve('left')
    }
    await leadership.resign()
    expect(seen).toEqual(['abort, valid false', 'lost resigned, aborted true', 'arbiter told'])
  })

  it('by the deadline: the election is released too, so that it is free earlier', async () => {
    const { clock, candidacy, leadership } = await leading()
    await clock.advanceAsync(1000)
    expect(await leadership.lost).toBe('expired')
    expect(candidacy.calls).toEqual(['leave'])
  })

  it('is the same if an abort listener throws, and all other listeners are called', async () => {
    const { candidacy, leadership } = await leading()
    const uncaught = process.listeners('uncaughtException')
    process.removeAllListeners('uncaughtException')
    const thrown = new Promise((resolve) => process.once('uncaughtException', resolve))
    leadership.signal.addEventListener('abort', () => {
      throw new Error('a bug of the listener')
    })
    const seen = journal(leadership)
    candidacy.on.ended({ reason: 'revoked' })
    expect(await leadership.lost).toBe('revoked')
    expect(seen).toEqual(['abort, valid false', 'lost revoked, aborted true'])
    expect(String(await thrown)).toContain('a bug of the listener')
    for (const listener of uncaught) process.on('uncaughtException', listener)
  })

  it('keeps the first reason', async () => {
    const { clock, candidacy, leadership } = await leading()
    clock.suspend(200)
    expect(leadership.isValid()).toBe(false)
    candidacy.on.ended({ reason: 'session-lost' })
    expect(await leadership.lost).toBe('suspended')
  })

  it('leaves no timer', async () => {
    const { clock, leadership, election } = await leading()
    expect(clock.pendingTimers()).toBe(1)
    await leadership.resign()
    expect(clock.pendingTimers()).toBe(0)
    await election.close()
  })

  it('is not changed by later events', async () => {
    const { candidacy, leadership } = await leading()
    const seen = journal(leadership)
    candidacy.on.ended({ reason: 'expired' })
    candidacy.on.ended({ reason: 'revoked' })
    candidacy.on.renewed(candidacy.renewal())
    await leadership.resign()
    expect(seen).toEqual(['abort, valid false', 'lost expired, aborted true'])
    expect(leadership.isValid()).toBe(false)
  })
})

describe('resign()', () => {
  it('resolves after the release, and again when called again', async () => {
    const { candidacy, leadership } = await leading()
    let release = (): void => undefined
    candidacy.leaves = () => new Promise((resolve) => (release = () => resolve('left')))
    let resigned = 0
    const both = [leadership.resign().then(() => resigned++), leadership.resign().then(() => resigned++)]
    await Promise.resolve()
    expect(leadership.isValid()).toBe(false)
    expect(resigned).toBe(0)
    await Promise.resolve()
    release()
    await Promise.all(both)
    expect(candidacy.calls).toEqual(['leave'])
  })

  it('that races a loss resolves, and lost has the first reason', async () => {
    const { candidacy, leadership } = await leading()
    const resigning = leadership.resign()
    candidacy.on.ended({ reason: 'session-lost' })
    await resigning
    expect(await leadership.lost).toBe('resigned')
  })

  it('resolves and reports the failure if the arbiter fails or does not answer', async () => {
    for (const leaves of [
      () => Promise.resolve('unknown' as const),
      () => Promise.reject(new Error('broken')),
    ]) {
      const { arbiter, candidacy, leadership } = await leading()
      candidacy.leaves = leaves
      await leadership.resign()
      expect(arbiter.reports).toHaveLength(1)
      expect(arbiter.reports[0]?.during).toBe(`release of election 'billing'`)
    }
  })

  it('is the same as asyncDispose', async () => {
    const { candidacy, leadership } = await leading()
    await leadership[Symbol.asyncDispose]()
    expect(await leadership.lost).toBe('resigned')
    expect(candidacy.calls).toEqual(['leave'])
  })
})

describe('transfer()', () => {
  it('is refused after the deadline, and the signal aborts before the answer', async () => {
    const { candidacy, leadership, clock } = await leading()
    const seen = journal(leadership)
    clock.stall(2000)
    expect(await leadership.transfer('you')).toBe('refused')
    expect(seen).toEqual(['abort, valid false', 'lost expired, aborted true'])
    expect(candidacy.calls).not.toContain('transfer you')
  })

  it('ends the leadership before the arbiter is asked', async () => {
    const { candidacy, leadership } = await leading()
    const seen = journal(leadership)
    candidacy.transfers = () => {
      seen.push('arbiter asked')
      candidacy.on.ended({ reason: 'transferred' })
      return Promise.resolve('done')
    }
    expect(await leadership.transfer('you')).toBe('done')
    expect(seen).toEqual(['abort, valid false', 'lost transferred, aborted true', 'arbiter asked'])
    expect(candidacy.calls).toEqual(['transfer you'])
  })

  it('releases the election if the transfer is refused or unanswered', async () => {
    for (const is of ['refused', 'unknown'] as const) {
      const { candidacy, leadership } = await leading()
      candidacy.transfers = () => Promise.resolve(is)
      expect(await leadership.transfer('you')).toBe(is)
      await leadership.resign()
      expect(candidacy.calls).toEqual(['transfer you', 'leave'])
    }
  })

  it('throws for its own id, an invalid id and a backend without transfer, and changes nothing', async () => {
    const { leadership } = await leading()
    await expect(leadership.transfer('me')).rejects.toMatchObject({
      code: 'INVALID_OPTIONS',
      details: { option: 'to' },
    })
    await expect(leadership.transfer('')).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    expect(leadership.isValid()).toBe(true)
    const without = await leading(new ScriptedArbiter({ transfer: 'none', proclaim: false }))
    await expect(without.leadership.transfer('you')).rejects.toMatchObject({ code: 'UNSUPPORTED' })
    await expect(without.leadership.proclaim({})).rejects.toMatchObject({
      code: 'UNSUPPORTED',
      details: { feature: 'proclaim' },
    })
    expect(without.leadership.isValid()).toBe(true)
  })

  it('is refused at once after the end of the leadership', async () => {
    const { candidacy, leadership } = await leading()
    candidacy.on.ended({ reason: 'expired' })
    expect(await leadership.transfer('you')).toBe('refused')
    expect(candidacy.calls).toEqual([])
  })
})

describe('the data of a leadership', () => {
  it('has its token as decimal text in JSON', async () => {
    const { leadership } = await leading()
    expect(JSON.parse(JSON.stringify({ leadership }))).toEqual({
      leadership: {
        election: 'billing',
        candidateId: 'me',
        token: '7',
        tokenScope: 'scripted',
        exclusivity: 'time',
        valid: true,
        remainingMs: VALID_MS,
      },
    })
  })

  it('assertValid() throws the reason of the loss, and the signal aborts with the same error', async () => {
    const { candidacy, leadership } = await leading()
    leadership.assertValid()
    candidacy.on.ended({ reason: 'health-check', cause: 'disk' })
    expect(() => leadership.assertValid()).toThrow(
      /no longer leads election 'billing' \(token 7\): health-check/,
    )
    const reason: unknown = leadership.signal.reason
    expect(isMandateError(reason, 'LEADERSHIP_LOST')).toBe(true)
    expect(reason).toMatchObject({
      details: { election: 'billing', token: '7', reason: 'health-check' },
      cause: 'disk',
    })
  })

  it('proclaims a copy of valid metadata, and nothing after the end', async () => {
    const { candidacy, leadership, clock } = await leading()
    expect(await settle(clock, leadership.proclaim({ address: 'a:1' }))).toBe('done')
    await expect(leadership.proclaim({ size: 1 } as never)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    await expect(leadership.proclaim({ note: 'x'.repeat(5000) })).rejects.toMatchObject({
      code: 'LIMIT_EXCEEDED',
    })
    candidacy.on.ended({ reason: 'expired' })
    expect(await leadership.proclaim({})).toBe('was-not-holder')
    expect(candidacy.calls).toEqual(['proclaim {"address":"a:1"}'])
  })
})
