/** The FAQ's recipe that runs something once for each release, as printed. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { createMandate, type Mandate } from '../../src/app/index.ts'
import { testCluster } from '../../src/testing/index.ts'
import { documentedCode, importWithSources } from '../conformance/documented-example.ts'

const BUILT_AT = new Date('2027-03-01T02:00:00Z')

const recipe = documentedCode('start/faq', '### How do I run something once for each release?')
const { start } = await importWithSources<{
  start: (
    shop: Mandate,
    builtAt: Date,
    warmCache: () => unknown,
    console: Pick<Console, 'error'>,
  ) => Promise<void>
}>('once-per-release', `export async function start(shop, builtAt, warmCache, console) {\n${recipe}\n}`)

/** Returns a function that starts replicas together, and says for each what it has learned. */
function deployment(warmCache: () => unknown) {
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => warnings.mockRestore())
  const cluster = testCluster({ now: new Date('2027-03-01T02:30:00Z') })
  const boot = async (id: string, builtAt: Date): Promise<string> => {
    await using shop = createMandate({ name: 'shop', backend: cluster.process(id).backend, logger: false })
    const error = vi.fn()
    try {
      await start(shop, builtAt, warmCache, { error })
      return error.mock.calls.length === 0 ? 'warm' : 'cold'
    } catch {
      return 'rejected'
    }
  }
  return async (ids: readonly string[], builtAt = BUILT_AT): Promise<string[]> => {
    const booting = Promise.all(ids.map((id) => boot(id, builtAt)))
    await cluster.advance(5 * 60_000)
    return (await booting).toSorted()
  }
}

it('a run that fails at first is retried, and runs again only for the next release', async () => {
  const warmCache = vi.fn().mockRejectedValueOnce(new Error('the cache is down'))
  const boot = deployment(warmCache)
  expect(await boot(['a', 'b'])).toEqual(['warm', 'warm'])
  expect(await boot(['restarted'])).toEqual(['warm'])
  expect(warmCache).toHaveBeenCalledTimes(2)
  expect(await boot(['next'], new Date(BUILT_AT.getTime() + 1000))).toEqual(['warm'])
  expect(warmCache).toHaveBeenCalledTimes(3)
})

it('a run that has failed for good does not pass for done, and a restart does not crash', async () => {
  const warmCache = vi.fn().mockRejectedValue(new Error('the cache is down'))
  const boot = deployment(warmCache)
  expect(await boot(['a', 'b'])).toEqual(['cold', 'rejected'])
  expect(await boot(['restarted'])).toEqual(['cold'])
  expect(warmCache).toHaveBeenCalledTimes(4)
})
