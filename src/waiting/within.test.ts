import { once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { timeLimit } from './within.ts'

it('still aborts a combined signal after a garbage collection', async () => {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const signal = AbortSignal.any([new AbortController().signal, timeLimit(200)])
  const aborted = once(signal, 'abort')
  await setImmediate()
  collect()
  await aborted
  expect(signal.reason).toMatchObject({ name: 'TimeoutError' })
})
