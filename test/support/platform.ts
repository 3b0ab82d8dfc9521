/** Makes the code under test take the branches of another system. The kernel stays the same. */
import { onTestFinished } from 'vitest'

/** Replaces `process.platform` until the current test ends. */
export function pretendPlatform(value: NodeJS.Platform): void {
  const { platform } = process
  Object.defineProperty(process, 'platform', { value })
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }))
}
