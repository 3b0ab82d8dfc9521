import { expect, test } from 'vitest'
import { shellFor } from './command-line.ts'

/** They stand for a shell that accepts `set -o pipefail`, and for one that refuses it. */
const [ACCEPTS, REFUSES] = ['true', 'false']

test.for([
  'set -o pipefail; a | b',
  '  set -euo pipefail && a | b',
  'set -e -o pipefail\na | b',
  'set -o errexit; set -o pipefail; a | b',
])('Bash runs %j, but only if /bin/sh lacks the option', (line) => {
  expect(shellFor(line, REFUSES)).toEqual(['bash', '--posix', '--norc'])
  expect(shellFor(line, ACCEPTS)).toEqual([ACCEPTS])
})

test.for(['a | b', 'echo set -o pipefail', 'set -e; echo pipefail', 'a; set -o pipefail'])(
  '%j stays with /bin/sh',
  (line) => expect(shellFor(line, REFUSES)).toEqual([REFUSES]),
)
