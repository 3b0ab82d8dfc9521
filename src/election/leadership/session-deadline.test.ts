import { describe, expect, it } from 'vitest'
import { createElection } from '../election.ts'
import type { Leadership } from './leadership.ts'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { ScriptedArbiter } from '../../../test/support/scripted-arbiter.ts'

/** With a lease of 1000 ms, a holder counts 1000 * (1 - 0.001) - 1. */
const VALID_MS = 998

async function leadingMany(count: number, { tellsTogether = true } = {}) {
  const arbiter = new ScriptedArbiter({}, { tellsTogether })
  const { clock } = arbiter
  const lead = async (name: string): Promise<Leadership> => {
    const campaign = createElection({ name, backend: arbiter.backend }).campaign()
    await clock.advanceAsync(0)
    arbiter.candidacy.win(BigInt(arbiter.candidacies.length))
    return campaign
  }
  const leaderships: Leadership[] = []
  for (let index = 0; index < count; index++) leaderships.push(await lead(`job-${index}`))
  const renewal = () => arbiter.candidacy.renewal()
  const renewAll = (one = renewal()): void => arbiter.renewAll?.(one)
  return { arbiter, clock, lead, leaderships, renewal, renewAll }
}

describe('a session with onRenewed', () => {
  it('uses one timer, and reads the clock no more often for three hundred leaderships than for one', async () => {
    const readings: number[] = []
    for (const count of [1, 300]) {
      const { arbiter, clock, renewAll } = await leadingMany(count)
      const { env } = arbiter.backend
      const read = env.clock.elapsedMs
      let reads = 0
      Object.assign(env.clock, {
        elapsedMs: (since: Parameters<typeof read>[0]) => {
          reads++
          return read(since)
        },
      })
      renewAll()
      readings.push(reads)
      expect(clock.pendingTimers()).toBe(1)
    }
    expect(readings[0]).toBeGreaterThan(0)
    expect(readings[1]).toBe(readings[0])
  })

  it('moves the deadline of all its leaderships, and never back', async () => {
    const { clock, lead, leaderships, renewal, renewAll } = await leadingMany(2)
    const early = renewal()
    clock.advance(400)
    leaderships.push(await lead('late'))
    expect(leaderships.map((each) => each.remainingMs())).toEqual([VALID_MS, VALID_MS, VALID_MS])
    clock.advance(300)
    renewAll()
    renewAll(early)
    expect(leaderships.map((each) => each.remainingMs())).toEqual([VALID_MS, VALID_MS, VALID_MS])
  })

  it('ends a leadership soon after the machine resumes from a suspend, not a lease later', async () => {
    const { clock, leaderships } = await leadingMany(1)
    await clock.suspendAsync(VALID_MS + 100)
    await clock.advanceAsync(200)
    expect(leaderships[0]?.signal.aborted).toBe(true)
  })

  it('ends all leaderships if a renewal comes too late, even if isValid() was not called', async () => {
    const { clock, lead, leaderships, renewal, renewAll } = await leadingMany(3)
    clock.advance(900)
    const late = renewal()
    clock.stall(500)
    renewAll(late)
    expect(leaderships.map((each) => each.signal.aborted)).toEqual([true, true, true])
    renewAll()
    expect(leaderships.some((each) => each.isValid())).toBe(false)
    expect(await Promise.all(leaderships.map((each) => each.lost))).toEqual(Array(3).fill('expired'))
    const next = await lead('next')
    expect(next.isValid()).toBe(true)
    clock.advance(500)
    renewAll()
    expect(next.remainingMs()).toBe(VALID_MS)
    expect(leaderships.some((each) => each.isValid())).toBe(false)
  })

  it('ends all leaderships as soon as isValid() of one is false', async () => {
    const { clock, lead, leaderships, renewAll } = await leadingMany(2)
    clock.stall(2000)
    expect(leaderships[0]?.isValid()).toBe(false)
    const next = await lead('next')
    expect(next.isValid()).toBe(true)
    renewAll()
    expect(leaderships[1]?.isValid()).toBe(false)
    await clock.advanceAsync(0)
    expect(leaderships.map((each) => each.signal.aborted)).toEqual([true, true])
    expect(next.isValid()).toBe(true)
  })

  it('ends all leaderships in one timer phase without a renewal, and leaves no timer', async () => {
    const { clock, leaderships } = await leadingMany(3)
    clock.advance(VALID_MS - 1)
    expect(leaderships.every((each) => each.isValid())).toBe(true)
    await clock.advanceAsync(1)
    expect(leaderships.map((each) => each.signal.aborted)).toEqual([true, true, true])
    expect(clock.pendingTimers()).toBe(0)
  })

  it('ends all leaderships after a suspend of the machine', async () => {
    const { clock, leaderships, renewAll } = await leadingMany(2)
    clock.suspend(200)
    renewAll()
    expect(await Promise.all(leaderships.map((each) => each.lost))).toEqual(['suspended', 'suspended'])
  })

  it('keeps the other leaderships when one is resigned, and has no timer after the last', async () => {
    const { clock, leaderships, renewAll } = await leadingMany(2)
    await leaderships[0]?.resign()
    clock.advance(600)
    renewAll()
    clock.advance(600)
    expect(leaderships.map((each) => each.isValid())).toEqual([false, true])
    await leaderships[1]?.resign()
    expect(clock.pendingTimers()).toBe(0)
    renewAll()
    expect(clock.pendingTimers()).toBe(0)
  })

  it('still aborts a leadership at its deadline after another one was resigned', async () => {
    const { clock, leaderships } = await leadingMany(2)
    await leaderships[0]?.resign()
    await clock.advanceAsync(VALID_MS)
    expect(leaderships[1]?.signal.aborted).toBe(true)
  })

  it('counts from the renewal of the win if it led nothing before', async () => {
    const { clock, lead, leaderships } = await leadingMany(1)
    await leaderships[0]?.resign()
    clock.advance(5000)
    const next = await lead('next')
    expect(next.remainingMs()).toBe(VALID_MS)
  })

  it('publishes each renewal for every leadership', async () => {
    const { renewAll } = await leadingMany(3)
    const heard: unknown[] = []
    const listener = (message: unknown): void => void heard.push(message)
    subscribe('mandate:renewed', listener)
    renewAll()
    unsubscribe('mandate:renewed', listener)
    expect(heard).toMatchObject([{ election: 'job-0' }, { election: 'job-1' }, { election: 'job-2' }])
  })
})

describe('a session whose elections each have their own lease', () => {
  it('does not extend one leadership by the win or the renewal of another', async () => {
    const { arbiter, clock, lead, leaderships, renewal } = await leadingMany(1, { tellsTogether: false })
    clock.advance(400)
    leaderships.push(await lead('second'))
    clock.advance(400)
    arbiter.candidacy.on.renewed(renewal())
    await clock.advanceAsync(VALID_MS - 800)
    expect(leaderships.map((each) => each.signal.aborted)).toEqual([true, false])
  })
})
