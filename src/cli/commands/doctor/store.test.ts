import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { leadingCheck } from './store.ts'

/** Checks the election `billing` at an API server that has its Lease, and gives this answer to an access review. */
async function checkWith(status: number, review: object) {
  const server = createServer(({ method }, response) => {
    const isReview = method === 'POST'
    response.writeHead(isReview ? status : 200).end(JSON.stringify(isReview ? review : {}))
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
  return leadingCheck({ type: 'kubernetes', lease: 'shared', lock: 'configmaps' }, 'billing')
}

it('an account that only reads gets a warning with the rule for its kind of lock', async () => {
  expect(await checkWith(201, { status: { allowed: false } })).toMatchObject({
    ok: true,
    found: expect.stringContaining("resources: ['configmaps'], resourceNames: ['shared'], verbs: ['update']"),
  })
})

it.each([
  [403, { message: 'forbidden' }],
  [201, { status: { allowed: false, evaluationError: 'the webhook does not answer' } }],
  [201, {}],
])('an access review that ends with %d %j causes no warning', async (status, review) => {
  expect(await checkWith(status, review)).toBeUndefined()
})
