import type { FileHandle } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { flush } from './flush.ts'

it.each([
  ['Method not implemented.', 'EBADF'],
  ['EIO: i/o error', 'EIO'],
])('falls back to the descriptor only if the handle cannot flush at all: %s', async (message, thrown) => {
  const file = { fd: 2 ** 30, sync: () => Promise.reject(new Error(message)) } as unknown as FileHandle
  await expect(flush(file, 'sync')).rejects.toThrow(thrown)
})
