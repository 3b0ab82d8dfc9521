import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { Folder, placeOf } from './folder.ts'
import { Lives } from './liveness.ts'

function sessionWithWarden(agoMs: number) {
  const folder = new Folder(mkdtempSync(join(tmpdir(), 'mandate-lives-')))
  const [clock, session, place] = [manualClock(), '0123456789abcdef', placeOf('elections', 'e')]
  const lives = new Lives(folder, clock, () => undefined)
  onTestFinished(() => {
    lives.close()
    rmSync(folder.path, { recursive: true })
  })
  folder.prepare()
  folder.make(folder.at('sessions', session))
  folder.put(folder.at('sessions', session, 'guard'), '1000')
  folder.put(folder.at('elections', 'README'), '')
  folder.take(place, session)
  folder.keep(join('sessions', session, 'guard'), clock.wallMs() - 60_000)
  folder.keep(join(place, session), clock.wallMs() - agoMs)
  return { folder, clock, look: () => lives.of(session) }
}

it.each([
  [500, 'ending'],
  [1500, 'gone'],
])('a session with a warden but without a socket that was renewed %i ms ago is %s', async (agoMs, life) => {
  expect(await sessionWithWarden(agoMs).look()).toBe(life)
})

it.each([
  ['remove', 'ending'],
  ['renewedAtMs', 'alive'],
] as const)(
  'a session with a warden is gone after its lease, even if %s fails once',
  async (method, life) => {
    const { folder, clock, look } = sessionWithWarden(500)
    vi.spyOn(folder, method).mockImplementationOnce(() => {
      throw Object.assign(new Error('too many open files'), { code: 'EMFILE' })
    })
    expect(await look()).toBe(life)
    await clock.advanceAsync(1000)
    expect(await look()).toBe('gone')
  },
)
