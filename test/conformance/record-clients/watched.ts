import { once } from 'node:events'
import type { RecordStore } from '../../../src/index.ts'
import type { FaultyLink } from '../../support/faulty-link.ts'
import { send, type Texts } from './texts.ts'

/** A store with the optional `watch`, which neither DynamoDB nor S3 has. */
export function watchedStore(texts: Texts, link: FaultyLink): RecordStore {
  return {
    scope: 'watched',
    read: (name, { signal }) => send(link, () => texts.get(name) ?? null, signal),
    write: (name, text, expected) =>
      send(
        link,
        () => texts.put(name, text, (found) => (found?.version ?? null) === expected)?.version ?? null,
      ),
    watch: async (name, changed, { signal }) => {
      const stop = texts.watch((written) => {
        if (written === name) link.arrive(changed)
      })
      link.arrive(changed)
      await once(signal, 'abort')
      stop()
    },
  }
}
