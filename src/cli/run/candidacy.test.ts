import { expect, it } from 'vitest'
import { memory } from '../../backends/memory.ts'
import { MandateError } from '../../errors.ts'
import { untilElected, type Candidacy } from './candidacy.ts'

it('logs each cause once for which the store is unusable', async () => {
  const causes = ['no answer in 10 ms', 'no answer in 11 ms', 'no TLS']
  const told: string[] = []
  const stop = new AbortController()
  const nothing = (): void => undefined
  const warn = (_: string, text: string): void => {
    told.push(text)
    if (causes.length === 0) stop.abort()
  }
  await untilElected({
    ...{ election: 'e', id: 'a', backend: memory(), health: null, waitsForStore: true, stop: stop.signal },
    ...{ log: { warn }, quorum: { start: nothing, stop: nothing } },
    campaign: () => Promise.reject(new MandateError('BACKEND_UNAVAILABLE', causes.shift() ?? '', {})),
  } as unknown as Candidacy)
  expect(told).toEqual(['no answer in 10 ms; waiting for it', 'no TLS; waiting for it'])
}, 30_000)
