import { expect, it } from 'vitest'
import { sourceOf } from './clients.ts'
import type { MysqlConnection } from './clients.ts'

it('destroys a pooled connection that does not answer its SET statement', async () => {
  let isDestroyed = false
  const silent: MysqlConnection = {
    query: () => new Promise(() => undefined),
    on: () => undefined,
    off: () => undefined,
    destroy: () => (isDestroyed = true),
  }
  const attempt = new AbortController()
  const { connect } = sourceOf({ getConnection: () => Promise.resolve(silent) })
  const connecting = connect({ signal: attempt.signal, lost: () => undefined })
  setImmediate(() => attempt.abort())
  await expect(connecting).rejects.toMatchObject({ code: 'CANCELLED' })
  expect(isDestroyed).toBe(true)
})
