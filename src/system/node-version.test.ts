import { expect, it, onTestFinished, vi } from 'vitest'
import { memory } from '../backends/memory.ts'

function pretendNode(node: string): void {
  const versions = vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node })
  onTestFinished(() => versions.mockRestore())
}

it.each(['26.0.0', '27.1.0', '100.0.0'])('creates a backend on Node.js %s', (node) => {
  pretendNode(node)
  expect(() => memory()).not.toThrow()
})

it.each(['20.20.2', '24.16.0', '25.9.0'])('refuses to create a backend on Node.js %s', (node) => {
  pretendNode(node)
  expect(() => memory()).toThrow(
    expect.objectContaining({ code: 'UNSUPPORTED', message: expect.stringContaining(node) }),
  )
})
