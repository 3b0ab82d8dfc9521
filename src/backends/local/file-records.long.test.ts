/** The portable store of `local()`, on real files. */
import { link, mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mortalClock } from '../../../test/integration/mortal-clock.ts'
import { pretendPlatform } from '../../../test/support/platform.ts'
import { createElection } from '../../election/election.ts'
import { local } from '../local.ts'
import { fileRecords } from './file-records.ts'
import { placeOf } from './folder.ts'

vi.mock('node:fs/promises', async (load) => {
  const real = await load<{ link: typeof link }>()
  return { ...real, link: vi.fn<typeof link>(real.link) }
})

const call = { signal: new AbortController().signal }
let folder: string
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), 'mandate-records-'))))
afterEach(() => rm(folder, { recursive: true, force: true }))

it('lets exactly one of several concurrent writers replace a version, and keeps few files', async () => {
  const store = fileRecords(folder)
  let version: string | null = null
  for (let round = 0; round < 20; round++) {
    const texts = ['a', 'b', 'c', 'd']
    const results: (string | null)[] = await Promise.all(
      texts.map((text) => store.write('job', text, version, call)),
    )
    expect(results.filter((result) => result !== null)).toHaveLength(1)
    version = results.find((result) => result !== null) ?? null
    expect(await store.read('job', call)).toMatchObject({ version, text: texts[results.indexOf(version)] })
  }
  expect(await readdir(join(folder, placeOf('leases', 'job')))).toHaveLength(8)
})

it.each([1, 8, 9, 20])('does not confirm a write that was paused during %i newer ones', async (count) => {
  const store = fileRecords(folder)
  let version = await store.write('job', 'first', null, call)
  vi.mocked(link).mockImplementationOnce(async (from, to) => {
    for (let index = 0; index < count; index++) version = await store.write('job', 'newer', version, call)
    return link(from, to)
  })
  expect(await store.write('job', 'paused', version, call).catch(() => null)).toBeNull()
  expect(await store.read('job', call)).toMatchObject({ version, text: 'newer' })
})

it('creates nothing on a read, and refuses a version from before the folder was emptied', async () => {
  const store = fileRecords(folder)
  expect(await store.read('job', call)).toBeNull()
  expect(await readdir(folder)).toEqual([])
  const old = await store.write('job', 'a', null, call)
  await rm(folder, { recursive: true })
  await store.write('job', 'b', null, call)
  expect(await store.write('job', 'c', old, call)).toBeNull()
})

it.each(['darwin', 'win32'] as const)(
  'on %s, local() replaces a leader that resigns or dies',
  async (value) => {
    pretendPlatform(value)
    const candidate = (clock = mortalClock()) =>
      createElection({
        name: 'jobs/billing',
        backend: local({ folder: join(folder, 'long'.repeat(30)), leaseMs: 2000, clock }),
      })
    const clock = mortalClock()
    const [a, b, c] = [candidate(), candidate(clock), candidate()]
    const first = await a.campaign()
    const waiting = b.campaign()
    await first.resign()
    const second = await waiting
    clock.stop()
    const third = await c.campaign()
    expect(second.isValid()).toBe(false)
    expect([first.token < second.token, second.token < third.token]).toEqual([true, true])
    await Promise.all([a.close(), c.close()])
  },
)
