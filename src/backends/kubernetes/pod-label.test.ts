import { describe, expect, it } from 'vitest'
import type { BackgroundFailure } from '../../contract/backend.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import type { ApiClient, ApiRequest } from './api-client.ts'
import { ApiFailure } from './api-failure.ts'
import { checkedLabel } from './leader-label.ts'
import { LeaseEvents } from './lease-events.ts'
import { lockFormats } from './lock-format.ts'
import { PodLabel } from './pod-label.ts'

interface Asked {
  readonly request: ApiRequest
  answer(failure?: ApiFailure): void
  answerWith(pod: object): void
}

/** A label on a server whose answers the test controls. */
function stage() {
  const clock = manualClock()
  const failures: BackgroundFailure[] = []
  const asked: Asked[] = []
  const client: Pick<ApiClient, 'call'> = {
    call: (request) =>
      new Promise((resolve, reject) => {
        request.signal.addEventListener('abort', () => reject(new ApiFailure(0, 'no answer in time')))
        const answer = (failure?: ApiFailure): void => (failure === undefined ? resolve({}) : reject(failure))
        asked.push({ request, answer, answerWith: resolve })
      }),
  }
  const env = {
    clock,
    random: seededRandom(1),
    report: (failure: BackgroundFailure) => void failures.push(failure),
  }
  const label = new PodLabel({
    client,
    env,
    namespace: 'jobs',
    pod: 'web-1',
    label: { key: 'role', value: 'leader' },
  })
  const values = () =>
    asked.map(({ request }) => {
      const body = request.body as { readonly metadata?: { readonly labels: Record<string, string | null> } }
      return body.metadata === undefined ? 'read' : body.metadata.labels['role']
    })
  const last = (): Asked => asked.at(-1) ?? expect.fail('nothing was asked')
  return { clock, failures, asked, client, env, label, values, last }
}

describe('the label of the pod', () => {
  it('is written through the status subresource, one request at a time, skipping intermediate states', async () => {
    const { clock, label, values, last, asked } = stage()
    const [a, b] = [{}, {}]
    label.add(a)
    await clock.advanceAsync(0)
    expect(last().request).toMatchObject({
      method: 'PATCH',
      path: '/api/v1/namespaces/jobs/pods/web-1/status',
    })
    label.add(b)
    label.remove(a)
    label.remove(b)
    label.remove(b)
    expect(values()).toEqual(['leader'])
    last().answer()
    await clock.advanceAsync(0)
    expect(values()).toEqual(['leader', null])
    last().answer()
    await clock.advanceAsync(60_000)
    expect(asked).toHaveLength(2)
  })

  it.each([
    ['leader', ['read', null], []],
    [undefined, ['read'], []],
    ['worker', ['read'], [expect.stringContaining('has the label role=worker')]],
  ])("is removed at startup only if it has the leader's value: %s", async (role, requests, reports) => {
    const { clock, label, values, failures, last } = stage()
    label.clear()
    last().answerWith({ metadata: { labels: { role } } })
    await clock.advanceAsync(0)
    last().answer()
    await clock.advanceAsync(60_000)
    expect(values()).toEqual(requests)
    expect(failures.map(({ error }) => String(error))).toEqual(reports)
  })

  it('is removed when two leaderships end together', async () => {
    const { clock, label, values, last } = stage()
    const leaderships = [{}, {}]
    for (const leadership of leaderships) label.add(leadership)
    last().answer()
    await clock.advanceAsync(0)
    for (const leadership of leaderships) label.remove(leadership)
    await clock.advanceAsync(0)
    expect(values()).toEqual(['leader', null])
  })

  it.each([400, 404])('is still removed after HTTP %i from a proxy, if it was set before', async (status) => {
    const { clock, label, values, last } = stage()
    const leadership = {}
    label.add(leadership)
    await clock.advanceAsync(0)
    last().answer()
    await clock.advanceAsync(0)
    label.remove(leadership)
    last().answer(new ApiFailure(status, 'no route'))
    await clock.advanceAsync(1000)
    expect(values()).toEqual(['leader', null, null])
  })

  it('reports once that a policy denies it', async () => {
    const { clock, label, failures, last } = stage()
    label.clear()
    last().answer()
    await clock.advanceAsync(0)
    label.add({})
    const attempts = new Set<Asked>()
    for (let second = 0; second < 60; second++) {
      attempts.add(last())
      last().answer(new ApiFailure(422, 'denied'))
      await clock.advanceAsync(1000)
    }
    expect(attempts.size).toBeGreaterThan(2)
    expect(failures).toHaveLength(1)
  })

  it('stays while the process leads another election', async () => {
    const { clock, label, values, last } = stage()
    const [a, b] = [{}, {}]
    label.add(a)
    label.add(b)
    await clock.advanceAsync(0)
    last().answer()
    label.remove(a)
    await clock.advanceAsync(0)
    expect(values()).toEqual(['leader'])
  })

  it('is written again after a failure, and at once if the wanted label changes', async () => {
    const { clock, label, values, failures, last } = stage()
    const holder = {}
    label.add(holder)
    await clock.advanceAsync(5000)
    expect(failures).toHaveLength(1)
    await clock.advanceAsync(1000)
    expect(values()).toEqual(['leader', 'leader'])
    last().answer(new ApiFailure(503, 'busy'))
    await clock.advanceAsync(0)
    label.remove(holder)
    await clock.advanceAsync(0)
    // The refused request may have been carried out, so the label is removed all the same.
    expect(values()).toEqual(['leader', 'leader', null])
  })

  it('is retried until the permission is granted, and one error names that permission', async () => {
    const { clock, label, values, failures, last } = stage()
    label.add({})
    await clock.advanceAsync(0)
    for (const pauseMs of [1000, 2000]) {
      last().answer(new ApiFailure(403, 'User "app" cannot patch resource "pods/status"'))
      await clock.advanceAsync(pauseMs)
    }
    expect(values()).toEqual(['leader', 'leader', 'leader'])
    expect(failures).toHaveLength(1)
    expect(String(failures[0]?.error)).toContain('Allow patch on pods/status')
  })

  it('is rewritten while the process leads, because another process may remove it', async () => {
    const { clock, label, values, last } = stage()
    const holder = {}
    label.add(holder)
    await clock.advanceAsync(0)
    last().answer()
    await clock.advanceAsync(30_000)
    last().answer()
    await clock.advanceAsync(0)
    label.remove(holder)
    await clock.advanceAsync(0)
    last().answer()
    await clock.advanceAsync(0)
    expect(values()).toEqual(['leader', 'leader', null])
    expect(clock.pendingTimers()).toBe(0)
  })

  it.each([
    ['is removed until the right is back if this process has set it', undefined, null, 7],
    [
      'is given up after a few removals if this process never had the right',
      new ApiFailure(403, 'no'),
      'read',
      4,
    ],
  ])('%s', async (_, answer, request, removals) => {
    const { clock, label, values, last } = stage()
    const holder = {}
    label.add(holder)
    await clock.advanceAsync(0)
    label.remove(holder)
    last().answer(answer)
    await clock.advanceAsync(0)
    for (let seconds = 0; seconds < 600 && values().length < 8; seconds++) {
      last().answer(new ApiFailure(403, 'no'))
      await clock.advanceAsync(1000)
    }
    expect(values()).toEqual(['leader', ...Array<string | null>(removals).fill(request)])
  })

  it('does not delay closing if its removal is forbidden, and is reported as left behind', async () => {
    const { clock, label, failures, last } = stage()
    label.clear()
    const closed = label.close(2000)
    await clock.advanceAsync(0)
    last().answer(new ApiFailure(403, 'no'))
    await closed
    expect(String(failures[0]?.error)).toContain('may still have the label')
  })

  it('is removed on close, which waits no longer than the given time', async () => {
    const { clock, label, values } = stage()
    label.add({})
    await clock.advanceAsync(0)
    let isClosed = false
    void label.close(2000).then(() => (isClosed = true))
    await clock.advanceAsync(1999)
    expect(isClosed).toBe(false)
    await clock.advanceAsync(1)
    expect(isClosed).toBe(true)
    expect(values()).toEqual(['leader'])
    expect(clock.pendingTimers()).toBe(0)
  })

  it('sends no request on close if it was never used', async () => {
    const { label, asked } = stage()
    await label.close(2000)
    expect(asked).toEqual([])
  })
})

describe('events', () => {
  it('are sent in order, dropped if there are too many, and awaited on close', async () => {
    const { client, env, clock, asked, failures, last } = stage()
    const events = new LeaseEvents({ client, env, namespace: 'jobs', format: lockFormats.lease })
    const about = { candidateId: 'a', lease: 'billing' }
    for (let count = 0; count < 102; count++)
      events.emit(about, count % 2 === 0 ? 'became leader' : 'stopped leading')
    await clock.advanceAsync(0)
    expect(asked).toHaveLength(1)
    expect(failures).toHaveLength(2)
    expect(last().request).toMatchObject({
      method: 'POST',
      path: '/api/v1/namespaces/jobs/events',
      body: {
        reason: 'LeaderElection',
        message: 'a became leader',
        involvedObject: { kind: 'Lease', name: 'billing' },
      },
    })
    last().answer(new ApiFailure(403, 'User "app" cannot create resource "events"'))
    await clock.advanceAsync(0)
    expect(String(failures.at(-1)?.error)).toContain('events, create')
    expect(last().request.body).toMatchObject({ message: 'a stopped leading' })
    const closed = events.close(2000)
    await clock.advanceAsync(2000)
    await closed
    expect(clock.pendingTimers()).toBe(0)
  })
})

it.each([
  'role',
  'role=',
  '=x',
  'a b=c',
  '-a=b',
  'Example.org/a=b',
  `a=${'x'.repeat(64)}`,
  `${'x'.repeat(64)}=a`,
])('refuses %s as a label', (text) => {
  expect(() => checkedLabel(text)).toThrow(expect.objectContaining({ code: 'INVALID_OPTIONS' }))
})

it('accepts a label with a value, with or without a prefix', () => {
  expect(checkedLabel('mandate.dev/leader=billing')).toEqual({ key: 'mandate.dev/leader', value: 'billing' })
  expect(checkedLabel('role=leader')).toEqual({ key: 'role', value: 'leader' })
})

describe('the label of a predecessor', () => {
  it.each([
    ['web-2', 'web-1', ['web-2']],
    ['web-2-0123456789abcdef', 'web-1-fedcba9876543210', ['web-2']],
    ['web-1-0123456789abcdef', 'web-1-fedcba9876543210', []],
    ['blue', 'green', []],
    ['..', 'web-1', []],
    ['', 'web-1', []],
  ])("with predecessor '%s' and leader '%s', is removed from %j", async (predecessor, self, pods) => {
    const { clock, label, asked } = stage()
    void label.removeFrom(predecessor, self, new AbortController().signal)
    await clock.advanceAsync(0)
    expect(asked.map(({ request }) => request.path.split('/').at(-2))).toEqual(pods)
  })

  it('is retried until the leadership ends, and its failure is reported once', async () => {
    const { clock, label, values, failures } = stage()
    const led = new AbortController()
    void label.removeFrom('web-2', 'web-1', led.signal)
    await clock.advanceAsync(12_000)
    led.abort()
    await clock.advanceAsync(60_000)
    expect(values()).toEqual(['read', 'read'])
    expect(failures.map(({ error }) => String(error))).toEqual([
      expect.stringContaining('jobs/web-2 may still'),
    ])
  })

  it('is not reported if its pod is gone', async () => {
    const { clock, label, last, failures } = stage()
    const removed = label.removeFrom('web-2', 'web-1', new AbortController().signal)
    await clock.advanceAsync(0)
    last().answer(new ApiFailure(404, 'not found'))
    await removed
    expect(failures).toEqual([])
  })
})
