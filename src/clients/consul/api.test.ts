/** Tests how the client reacts to particular responses of the agent. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { pause } from '../../waiting/pause.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { ConsulApi } from './api.ts'
import type { ConsulReply, ConsulRequest, ConsulTransport } from './requests.ts'

type Answer = readonly [status: number, text: string]

function apiWith(answer: (request: ConsulRequest) => Answer, agent: Partial<ConsulTransport> = {}) {
  const clock = manualClock()
  const sent: ConsulRequest[] = []
  const send = (request: ConsulRequest): Promise<ConsulReply> => {
    sent.push(request)
    const [status, text] = answer(request)
    return Promise.resolve({ status, text, index: 1n })
  }
  const api = new ConsulApi({
    target: 'http://agent',
    send,
    ...agent,
    pause: (ms, signal) => pause(clock, ms, signal),
  })
  return { api, clock, sent }
}

const call = { timeoutMs: 5000 }

it('retries a denied request, because an agent that has not found its servers denies every token', async () => {
  let hasServers = false
  const { api, clock } = apiWith(({ path }) => {
    if (path === '/v1/status/leader') return [200, '"127.0.0.1:8300"']
    return hasServers ? [200, '{"Config":{"Datacenter":"dc1"}}'] : [403, 'Permission denied']
  })
  const asked = api.datacenter(call)
  await clock.advanceAsync(2000)
  hasServers = true
  await clock.advanceAsync(500)
  expect(await asked).toBe('dc1')
})

it('reports a denial as unavailable while the agent has no servers, and as forbidden once it has', async () => {
  let leader: Answer = [500, 'No known Consul servers']
  const { api, clock } = apiWith(({ path }) =>
    path === '/v1/status/leader' ? leader : [403, 'Permission denied'],
  )
  await expect(api.datacenter(call)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  leader = [200, '"127.0.0.1:8300"']
  const refused = expect(api.datacenter(call)).rejects.toMatchObject({ code: 'FORBIDDEN' })
  await clock.advanceAsync(6000)
  await refused
})

it('sets the namespace on each operation of a transaction', async () => {
  const result = '{"Results":[{"KV":{"ModifyIndex":5}}]}'
  const { api, sent } = apiWith(() => [200, result], { namespace: 'team' })
  await api.transact([{ Verb: 'check-not-exists', Key: 'a' }], call)
  expect(sent[0]?.body).toBe('[{"KV":{"Verb":"check-not-exists","Key":"a","Namespace":"team"}}]')
})

it("rejects a datacenter other than the agent's, and names the agent's", async () => {
  const spec = { Name: 'a', TTL: '10s', LockDelay: '1s', Behavior: 'release', NodeChecks: [] } as const
  const { api } = apiWith(
    ({ path }) =>
      path === '/v1/agent/self'
        ? [200, '{"Config":{"Datacenter":"dc1"}}']
        : [500, 'rpc error making call: Missing node registration'],
    { datacenter: 'dc2' },
  )
  await expect(api.createSession(spec, call)).rejects.toMatchObject({
    code: 'INVALID_OPTIONS',
    message: expect.stringContaining("in 'dc1'"),
  })
})

it("does not take a proxy's HTML page for a committed transaction", async () => {
  const { api } = apiWith(() => [200, '<html>maintenance</html>'])
  await expect(api.transact([{ Verb: 'delete', Key: 'a' }], call)).rejects.toThrow('is not JSON')
})

it('reports a token that once worked as unknown only after 45 s, because a server may have restarted', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0)
  onTestFinished(() => now.mockRestore())
  let answer: Answer = [403, 'ACL not found']
  const { api } = apiWith(() => answer)
  const read = () => api.getKey('job', call)
  await expect(read()).rejects.toMatchObject({ code: 'UNAUTHORIZED' })
  for (const atMs of [0, 100_000]) {
    answer = [200, '[]']
    await read().catch(() => undefined)
    answer = [403, 'ACL not found']
    for (const laterMs of [0, 44_000]) {
      now.mockReturnValue(atMs + laterMs)
      await expect(read()).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
    }
  }
  now.mockReturnValue(145_000)
  await expect(read()).rejects.toMatchObject({ code: 'UNAUTHORIZED' })
})

it('does not trust "ACL not found" right after an outage', async () => {
  let answer: Answer = [500, 'No cluster leader']
  const { api } = apiWith(() => answer)
  await expect(api.getKey('job', call)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  answer = [403, 'ACL not found']
  await expect(api.getKey('job', call)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
})

it.each([
  [1, 'accepted'],
  [2, 'BACKEND_UNAVAILABLE'],
  [3, 'BACKEND_UNAVAILABLE'],
])('a new session on an agent with Serf status %i is %s', async (Status, outcome) => {
  const { api } = apiWith(() => [200, JSON.stringify({ Member: { Status, Tags: { role: 'node' } } })])
  const output = await api.possibleServers(call).then(
    () => 'accepted',
    ({ code }: { code: string }) => code,
  )
  expect(output).toBe(outcome)
})

const SESSION = '[{"ID":"s1","Name":"n","Node":"a","TTL":"10s","CreateIndex":5}]'

it.each([
  { read: [200, SESSION], outcome: 10_000 },
  { read: [200, '[]'], outcome: undefined },
  { read: [500, 'No cluster leader'], outcome: 'BACKEND_UNAVAILABLE' },
] as const)(
  'checks a renewal that finds no session with a read, and gives $outcome',
  async ({ read, outcome }) => {
    const answers: Answer[] = [[404, "Session id 's1' not found"], read, [200, SESSION]]
    const { api, sent } = apiWith(() => answers.shift()!)
    expect(await api.renewSession('s1', call).catch(({ code }: { code: string }) => code)).toBe(outcome)
    expect(sent[1]).toMatchObject({ path: '/v1/session/info/s1', query: { consistent: '' } })
  },
)
