import { expect, test } from 'vitest'
import { wrapExample } from './help-layout.ts'

test('a long example continues with backslashes, but never within quotes', () => {
  expect(
    wrapExample("mandate run report --shell -- 'make report | mail ops' && echo done", 40).split('\n'),
  ).toEqual(['  mandate run report --shell -- \\', "    'make report | mail ops' && echo \\", '    done'])
})
