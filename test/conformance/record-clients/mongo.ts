import { MongoServerError } from 'mongodb'
import type { Db } from 'mongodb'
import type { FaultyLink } from '../../support/faulty-link.ts'
import { send } from './texts.ts'
import type { Texts } from './texts.ts'

interface Document {
  readonly _id: string
  readonly text: string
}

/** The part of MongoDB that the example in docs/any-store.md uses. If an answer is lost, the call stays pending. */
export function fakeMongo(texts: Texts, link: FaultyLink): Db {
  const collection = {
    namespace: 'shop.elections',
    findOne: ({ _id }: Document, { signal }: { signal: AbortSignal }) =>
      send(link, () => found(texts, _id), signal),
    findOneAndUpdate: ({ _id, text: expected }: Document, { $set }: { $set: { text: string } }) =>
      send(link, () => {
        const before = found(texts, _id)
        return texts.put(_id, $set.text, (present) => present?.text === expected) && before
      }).then((before) => ({ ok: 1, value: before ?? null })),
    insertOne: async ({ _id, text }: Document) => {
      const stored = await send(link, () => texts.put(_id, text, (present) => present === undefined))
      if (stored === undefined)
        throw new MongoServerError({ code: 11000, message: 'E11000 duplicate key error' })
    },
    watch: ([stage]: [{ $match: { 'documentKey._id': string } }]) =>
      changeStream(texts, link, stage.$match['documentKey._id']),
  }
  return { collection: () => collection } as unknown as Db
}

function found(texts: Texts, _id: string): Document | null {
  const stored = texts.get(_id)
  return stored === undefined ? null : { _id, text: stored.text }
}

/** `next` rejects after the stream was closed, as in the real driver. */
function changeStream(texts: Texts, link: FaultyLink, id: string) {
  let changes = 0
  let isClosed = false
  let wake = (): void => undefined
  const stop = texts.watch((name) => {
    if (name !== id) return
    link.arrive(() => {
      changes++
      wake()
    })
  })
  return {
    once: (_event: 'resumeTokenChanged', opened: () => void) => link.arrive(opened),
    close: () => {
      stop()
      isClosed = true
      wake()
      return Promise.resolve()
    },
    async *[Symbol.asyncIterator]() {
      for (;;) {
        while (changes === 0 && !isClosed) await new Promise<void>((resolve) => (wake = resolve))
        if (isClosed) throw new Error('ChangeStream is closed')
        changes--
        yield {}
      }
    },
  }
}
