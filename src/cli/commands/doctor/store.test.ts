import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { leadingCheck } from './store.ts'

type Answer = readonly [status: number, body: object]

/** Checks the election `billing` at an API server that has its Lease, and gives these answers to a review and an update. */
async function checkWith(review: Answer, update: Answer | (() => void) = [200, {}]) {
  const server = createServer(({ method }, response) => {
    const answer = method === 'PUT' ? update : method === 'POST' ? review : ([200, {}] as const)
    if (typeof answer === 'function') answer()
    else response.writeHead(answer[0]).end(JSON.stringify(answer[1]))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const folder = mkdtempSync(join(tmpdir(), 'mandate-doctor-'))
  onTestFinished(() => (server.close(), rmSync(folder, { recursive: true })))
  const kubeconfig = {
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    clusters: [
      { name: 'test', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } },
    ],
    users: [{ name: 'test', user: {} }],
  }
  writeFileSync(join(folder, 'config'), JSON.stringify(kubeconfig))
  vi.stubEnv('KUBECONFIG', join(folder, 'config'))
  return leadingCheck({ type: 'kubernetes', lease: 'shared', lock: 'configmaps' }, 'billing', 15_000)
}

it('an account that only reads gets a warning with the rule for its kind of lock', async () => {
  expect(await checkWith([201, { status: { allowed: false } }])).toMatchObject({
    ok: true,
    found: expect.stringContaining("resources: ['configmaps'], resourceNames: ['shared'], verbs: ['update']"),
  })
})

it.each([
  [403, { message: 'forbidden' }],
  [201, { status: { allowed: false, evaluationError: 'the webhook does not answer' } }],
  [201, {}],
])('an access review that ends with %d %j causes no warning', async (status, review) => {
  expect(await checkWith([status, review])).toBeUndefined()
})

const allowed: Answer = [201, { status: { allowed: true } }]

it.each([
  [400, 'admission webhook "labels.example" denied the request: a label is missing'],
  [403, 'configmaps "shared" is forbidden: exceeded quota: objects'],
  [500, 'Internal error occurred: failed calling webhook "labels.example": connection refused'],
])('a dry run that admission control refuses with %d causes a warning', async (status, message) => {
  expect(await checkWith(allowed, [status, { kind: 'Status', message }])).toMatchObject({
    name: 'admission',
    ok: true,
    found: expect.stringContaining(message),
  })
})

it.each([
  [409, 'Operation cannot be fulfilled on configmaps "shared": the object has been modified'],
  [404, 'configmaps "shared" not found'],
  [429, 'too many requests'],
])('a dry run that ends with %d causes no warning', async (status, message) => {
  expect(await checkWith(allowed, [status, { kind: 'Status', message }])).toBeUndefined()
})

it('a dry run that gets no answer in time causes a warning', async () => {
  const limit = new AbortController()
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(limit.signal)
  onTestFinished(() => timeout.mockRestore())
  expect(await checkWith(allowed, () => limit.abort())).toMatchObject({
    ok: true,
    found: expect.stringContaining('a webhook hangs'),
  })
})
