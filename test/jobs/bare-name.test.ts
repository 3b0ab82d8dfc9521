/** A role may allow only the names that begin with `shop.`, as the prefixes of etcd or a Role of Kubernetes do. */
import { expect, onTestFinished, test } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import { defineRecordStore, MandateError } from '../../src/index.ts'

function restrictedStore() {
  const texts = new Map<string, string>()
  const textOf = (name: string): string | null => {
    if (!name.startsWith('shop.'))
      throw new MandateError('FORBIDDEN', `no access to ${name}`, { reason: 'test' })
    return texts.get(name) ?? null
  }
  const read = async (name: string) => {
    const text = textOf(name)
    return text === null ? null : { text, version: text }
  }
  const write = async (name: string, text: string, expected: string | null) =>
    textOf(name) === expected ? (texts.set(name, text), text) : null
  const backend = defineRecordStore(
    { scope: 'test', read, write },
    { pollMs: 50, onBackgroundFailure: () => undefined },
  )
  onTestFinished(() => backend.close())
  return backend
}

test('jobs run, and status() judges them', { timeout: 30_000 }, async () => {
  await using shop = createMandate({ name: 'shop', backend: restrictedStore(), logger: false })
  shop.every('sync', '1h', () => Promise.reject(new Error('the mail server is down')))
  const headlines = async () => (await shop.status()).problems.map(({ headline }) => headline)
  await expect.poll(headlines, { timeout: 20_000 }).toEqual(['sync failed'])
})

test('a refused name without a list of jobs is still a problem', async () => {
  await using other = createMandate({ name: 'other', backend: restrictedStore(), logger: false })
  other.ready.catch(() => undefined)
  expect(await other.status()).toMatchObject({
    ok: false,
    problems: [{ description: expect.stringContaining('no access to other') }],
  })
})
