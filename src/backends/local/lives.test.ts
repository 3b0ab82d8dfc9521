import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { Folder, placeOf } from './folder.ts'
import { Lives } from './lives.ts'

it.each([
  [500, 'ending'],
  [1500, 'gone'],
])('a guarded session without a socket that was renewed %i ms ago is %s', async (agoMs, life) => {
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
  expect(await lives.of(session)).toBe(life)
})
