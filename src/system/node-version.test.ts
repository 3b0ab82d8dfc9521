import { expect, it, onTestFinished, vi } from 'vitest'
import { memory } from '../backends/memory.ts'
import { refuseOldNode } from './node-version.ts'

it.each(['26.0.0', '27.1.0', '100.0.0'])('accepts Node.js %s', (version) => {
  expect(() => refuseOldNode(version)).not.toThrow()
})

it.each(['20.20.2', '24.16.0', '25.9.0'])('no backend is created on Node.js %s', (node) => {
  const versions = vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node })
  onTestFinished(() => versions.mockRestore())
  expect(() => memory()).toThrow(
    expect.objectContaining({ code: 'UNSUPPORTED', message: expect.stringContaining(node) }),
  )
})
