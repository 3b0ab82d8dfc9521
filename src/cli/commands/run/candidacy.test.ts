import { expect, it } from 'vitest'
import { memory } from '../../../backends/memory.ts'
import { MandateError } from '../../../errors.ts'
import { untilElected, type Candidacy } from './candidacy.ts'

it('logs each distinct failure of the store once', async () => {
  const causes = ['it does not answer: reset', 'it does not answer: refused', 'it does not answer: no TLS']
  const reported: string[] = []
  const stop = new AbortController()
  const nothing = (): void => undefined
  const warn = (_: string, text: string): void => {
    reported.push(text)
    if (causes.length === 0) stop.abort()
  }
  await untilElected({
    election: 'e',
    id: 'a',
    backend: memory(),
    health: null,
    waitsForStore: true,
    stop: stop.signal,
    log: { warn },
    quorum: { start: nothing, stop: nothing },
    campaign: () =>
      Promise.reject(
        new MandateError(
          'BACKEND_UNAVAILABLE',
          causes.shift() ?? '',
          {},
          { kind: causes.length === 0 ? 'tls' : 'unreachable' },
        ),
      ),
  } as unknown as Candidacy)
  expect(reported).toEqual([
    'it does not answer: reset; waiting for it',
    'it does not answer: no TLS; waiting for it',
  ])
}, 30_000)
