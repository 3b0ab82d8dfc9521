/** The requests of a leader to the API server, and its reactions to the answers. */
import { describe, it } from 'vitest'
import type { FakeApiServer } from './fake-api-server.ts'
import { patient, quick, steadyStage } from './stage.ts'

/** Refuses renewals with conflicts, and resolves when the leader pauses before its next attempt. */
function contest(api: FakeApiServer): Promise<void> {
  return new Promise((resolve) => {
    let conflicts = 0
    api.fault = ({ method }) => {
      if (method !== 'PUT' || conflicts === 3) return undefined
      if (++conflicts === 3) resolve()
      return { is: 'refused', status: 409 }
    }
  })
}

describe.concurrent('the requests of a leader', () => {
  it('are one GET and one POST, then one PUT per renewal', async ({ expect, onTestFinished }) => {
    const { process, requests } = await steadyStage(onTestFinished)
    await process(quick).election('a').campaign()
    await expect.poll(requests, patient).toEqual(['GET billing', 'POST ', 'PUT billing', 'PUT billing'])
  })

  it('include one read after a conflict, and continue', async ({ expect, onTestFinished }) => {
    const { api, process, requests } = await steadyStage(onTestFinished)
    const leadership = await process(quick).election('a').campaign()
    let conflicts = 1
    api.fault = ({ method }) =>
      method === 'PUT' && conflicts-- > 0 ? { is: 'refused', status: 409 } : undefined
    await expect
      .poll(requests, patient)
      .toEqual(['GET billing', 'POST ', 'PUT billing', 'GET billing', 'PUT billing', 'PUT billing'])
    expect(leadership.isValid()).toBe(true)
  })

  it('come before the writes of its own schedule after a conflict', async ({ expect, onTestFinished }) => {
    const { api, process } = await steadyStage(onTestFinished)
    const leader = process(quick)
    const { token, signal } = await leader.election('a').campaign()
    const renewedAt = () => api.object('billing')?.spec?.['renewTime']
    const before = renewedAt()
    await contest(api)
    await leader.memo.write('billing', { from: null, to: 'ticks', token }, { signal })
    expect(renewedAt()).not.toBe(before)
    expect(await leader.memo.read('billing', { signal })).toBe('ticks')
  })

  it('do not replace a memo that has changed while its writer waited', async ({ expect, onTestFinished }) => {
    const { api, process } = await steadyStage(onTestFinished)
    const leader = process(quick)
    const { token, signal } = await leader.election('a').campaign()
    await contest(api)
    api.fault = ({ method }) => {
      if (method !== 'PUT') return undefined
      const lease = api.object('billing')!
      const annotations = { ...lease.metadata?.annotations, 'mandate.dev/memo': 'newer' }
      api.force('billing', { ...lease, metadata: { ...lease.metadata, annotations } })
      api.fault = () => undefined
      return undefined
    }
    await leader.memo.write('billing', { from: null, to: 'late', token }, { signal })
    expect(await leader.memo.read('billing', { signal })).toBe('newer')
  })

  it('keep the token readable if a schedule writes before the first renewal', async ({
    expect,
    onTestFinished,
  }) => {
    const { process } = await steadyStage(onTestFinished)
    const leader = process()
    const { token, signal } = await leader.election('a').campaign()
    await leader.memo.write('billing', { from: null, to: 'one', token }, { signal })
    await leader.memo.write('billing', { from: 'one', to: 'two', token }, { signal })
    expect(await process().election('b').current()).toMatchObject({ leader: { token } })
  })

  it('survive many conflicts within the deadline, without flooding the server', async ({
    expect,
    onTestFinished,
  }) => {
    const { api, clock, process, version, requests } = await steadyStage(onTestFinished)
    const leadership = await process(quick).election('a').campaign()
    const endMs = clock.monotonicMs() + 2500
    api.fault = ({ method }) =>
      method === 'PUT' && clock.monotonicMs() < endMs ? { is: 'refused', status: 409 } : undefined
    const before = version()
    await expect.poll(version, patient).not.toBe(before)
    expect(leadership.isValid()).toBe(true)
    expect(requests().length).toBeLessThan(40)
  })

  it.for([429, 503])(
    'wait for the Retry-After of a %i, without the loss of the leadership',
    async (status, { expect, onTestFinished }) => {
      const { api, clock, process, version } = await steadyStage(onTestFinished)
      const leadership = await process(quick).election('a').campaign()
      const at: number[] = []
      api.fault = ({ name }) => {
        if (name !== 'billing') return undefined
        at.push(clock.monotonicMs())
        return at.length === 1 ? { is: 'refused', status, headers: { 'retry-after': '1' } } : undefined
      }
      const before = version()
      await expect.poll(version, patient).not.toBe(before)
      expect((at[1] ?? 0) - (at[0] ?? 0)).toBeGreaterThanOrEqual(990)
      expect(leadership.isValid()).toBe(true)
    },
  )

  it('are repeated before the deadline, however long Retry-After is', async ({ expect, onTestFinished }) => {
    const { api, process, version } = await steadyStage(onTestFinished)
    const leadership = await process(quick).election('a').campaign()
    const refused = new Set<string>()
    api.fault = ({ method, name }) => {
      const request = `${method} ${name}`
      if (refused.has(request)) return undefined
      refused.add(request)
      return { is: 'refused', status: 429, headers: { 'retry-after': '30' } }
    }
    const before = version()
    await expect.poll(version, patient).not.toBe(before)
    expect([...refused]).toContain('PUT billing')
    expect(leadership.isValid()).toBe(true)
  })

  it('that hang cost one attempt, because the next one has a new connection', async ({
    expect,
    onTestFinished,
  }) => {
    const { api, process, version, requests } = await steadyStage(onTestFinished)
    const leadership = await process(quick).election('a').campaign()
    let hung = 0
    api.fault = ({ method }) => (method === 'PUT' && hung++ === 0 ? { is: 'hangs' } : undefined)
    const before = version()
    await expect.poll(version, patient).not.toBe(before)
    expect(requests().slice(2)).toEqual(['PUT billing', 'GET billing', 'PUT billing'])
    expect(leadership.isValid()).toBe(true)
  })

  it('without an answer to the winning write are followed by a read and a new write', async ({
    expect,
    onTestFinished,
  }) => {
    const { api, process, version, requests } = await steadyStage(onTestFinished)
    api.fault = ({ method }) => (method === 'POST' ? { is: 'answer lost' } : undefined)
    const leadership = await process(quick).election('a').campaign()
    expect(requests()).toEqual(['GET billing', 'POST ', 'GET billing', 'PUT billing'])
    expect(leadership.token).toBe(BigInt(version() ?? 0))
  })

  it('for other elections continue when one of them is cancelled', async ({ expect, onTestFinished }) => {
    const { api, process } = await steadyStage(onTestFinished)
    const one = process(quick)
    await one.election('a', 'steady').campaign()
    await expect.poll(() => api.watches, patient).toBe(1)
    api.fault = ({ name }) => (name === 'cancelled' ? { is: 'hangs' } : undefined)
    const controller = new AbortController()
    const campaign = one.election('a', 'cancelled').campaign({ signal: controller.signal })
    await expect.poll(() => api.asked, patient).toContain('GET cancelled')
    controller.abort()
    await expect(campaign).rejects.toMatchObject({ code: 'CANCELLED' })
    const watched = api.asked.filter((each) => each === 'GET watch').length
    const steady = () => api.object('steady')?.metadata?.resourceVersion
    const before = steady()
    await expect.poll(steady, patient).not.toBe(before)
    expect(api.asked.filter((each) => each === 'GET watch')).toHaveLength(watched)
  })
})
