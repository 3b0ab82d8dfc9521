import { expect, it, onTestFinished, vi } from 'vitest'
import type { BackgroundFailure } from '../../backends/backend.ts'
import { memory, memorySpace } from '../../backends/memory.ts'
import { createElection } from '../../election/election.ts'
import { MandateError } from '../../errors.ts'
import { elects } from './backend.ts'
import { TEST_ELECTION } from './test-election.ts'

it('a release that was refused is a problem', async () => {
  const error = new MandateError('FORBIDDEN', 'no update', { reason: 'no update' })
  const failure: BackgroundFailure = { during: `release of election '${TEST_ELECTION}'`, error }
  const check = await elects(memory({ space: memorySpace() }), undefined, '', () => failure)
  expect(check).toMatchObject({ ok: false, found: expect.stringContaining('no update') })
})

it('waits for the lease of an earlier test election', async () => {
  const space = memorySpace()
  const earlier = createElection({ name: TEST_ELECTION, backend: memory({ space }), candidate: { id: 'a' } })
  await earlier.campaign()
  const limits = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.abort())
  onTestFinished(() => limits.mockRestore())
  const checking = elects(memory({ space }), undefined, '', () => undefined)
  // One limit for each campaign, and one for the question between them.
  await expect.poll(() => limits.mock.calls, { timeout: 30_000 }).toHaveLength(3)
  await earlier.close()
  expect(await checking).toMatchObject({ ok: true })
})
