import { expect, test, vi } from 'vitest'
import { tableEnv } from '../../../test/servers/table-rules.ts'
import { Changes } from './changes.ts'

// Versions such as 6.20 and 7.0 of the client throw unless the wait is shorter than `timeoutMS`, even if that is 0.
test.for([0, 2000])('a change stream does not inherit a timeoutMS of %i', (timeoutMS) => {
  const options = tableEnv()
  vi.spyOn(options.notifier, 'areAwaited', 'get').mockReturnValue(true)
  const watch = vi.fn((_pipeline: unknown, _options: object) => ({
    once: vi.fn(),
    async *[Symbol.asyncIterator]() {},
  }))
  new Changes({ timeoutMS, watch } as never, 5000, options).adjust()
  expect(watch.mock.calls).toMatchObject([[expect.anything(), { maxAwaitTimeMS: 5000, timeoutMS: 60_000 }]])
})
