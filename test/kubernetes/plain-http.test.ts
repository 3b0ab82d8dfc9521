import { expect, it, onTestFinished } from 'vitest'
import { kubernetes } from '../../src/backends/kubernetes.ts'
import { createElection } from '../../src/election/election.ts'
import { stage } from './stage.ts'

/** Reads an election over http://, and returns each warning with the number of requests that preceded it. */
async function warningsWith(headers: Record<string, string>) {
  const { api } = await stage(onTestFinished)
  const warnings: { readonly text: string; readonly requests: number }[] = []
  const backend = kubernetes({
    kubeconfig: {
      getCurrentContext: () => 'here',
      getContextObject: () => ({ namespace: 'jobs' }),
      getCurrentCluster: () => ({ server: api.url }),
      applyToHTTPSOptions: async (options: object) => void Object.assign(options, { headers }),
    },
    logger: {
      warn: (...args: unknown[]) =>
        void warnings.push({ text: JSON.stringify(args), requests: api.asked.length }),
    },
  })
  onTestFinished(() => backend.close())
  await createElection({ name: 'billing', backend }).current()
  return warnings
}

it('warns once before it sends a token over plain HTTP, without showing the token', async () => {
  const warnings = await warningsWith({ Authorization: 'Bearer s3cret' })
  expect(warnings).toEqual([{ text: expect.not.stringContaining('s3cret'), requests: 0 }])
})

it('does not warn without a token, as behind kubectl proxy', async () => {
  expect(await warningsWith({})).toEqual([])
})
