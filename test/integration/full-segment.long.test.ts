import { expect, it } from 'vitest'
import { segmentFolder } from '../../src/fencing/segment-folder.ts'
import { segmentedFile } from '../../src/fencing/segmented-file.ts'

it('a writer takes no more lines before its segment is too large to read', async () => {
  let size = 0
  const write = async (bytes: Buffer, position: number) => void (size = position + bytes.length)
  const create = async () => ({ write, close: async () => undefined })
  const segments = { ...segmentFolder('unused', 'never'), tokens: async () => [], create }
  const opened = await segmentedFile('unused', { segments }).open(1n)
  if (opened.is !== 'opened') throw new Error('refused')
  const text = 'x'.repeat(2 ** 16)
  const fill = async () => {
    for (let line = 0; line < 2 ** 15; line++) await opened.writer.append(text)
  }
  await expect(fill()).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' })
  await expect(opened.writer.append('x')).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' })
  expect(size).toBeLessThan(2 ** 31)
  expect(size).toBeGreaterThan(2 ** 31 - 2 ** 17)
}, 300_000)
