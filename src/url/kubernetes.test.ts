import { describe, expect, test } from 'vitest'
import { fromObject, parse } from '../../test/support/backend-descriptions.ts'
import type { KubernetesDescription } from './description.ts'
import { backendFrom } from './backend-from.ts'

describe('k8s://', () => {
  test('parses a namespace and parameters, also as kubernetes://', () => {
    const rest = 'jobs?preset=fast&lock=configmaps&lease=billing-leader&context=prod&scope=prod&token-base=7'
    expect(parse(`k8s://${rest}`)).toEqual({
      type: 'kubernetes',
      namespace: 'jobs',
      preset: 'fast',
      lock: 'configmaps',
      lease: 'billing-leader',
      context: 'prod',
      scope: 'prod',
      tokenBase: '7',
    } satisfies KubernetesDescription)
    expect(parse(`kubernetes://${rest}`)).toEqual(parse(`k8s://${rest}`))
  })

  test('needs no namespace, which then comes from the pod or the context', () => {
    expect(parse('k8s://')).toEqual({ type: 'kubernetes' })
  })

  test.each([
    ['k8s://a,b', 'names one namespace'],
    ['k8s://jobs:6443', 'names one namespace'],
    ['k8s://jobs/billing', 'has no path'],
    ['k8s://jobs?preset=slow', 'use fast or default or calm'],
    ['k8s://jobs?lock=leases', 'use lease or endpoints or configmaps'],
    ['k8s://jobs?lease=30s', 'for a duration write --lease 30s'],
    ['k8s://jobs?color=1', 'one of preset, lock'],
    ['k8s://jobs?token=hunter2', "'token' is a secret"],
  ])('%s is refused', (url, problem) => {
    expect(() => parse(url)).toThrow(problem)
  })
})

describe('{ type: kubernetes }', () => {
  test('means what the URL means', () => {
    const object = { type: 'kubernetes', namespace: 'jobs', preset: 'calm', lease: 'x', tokenBase: 7 }
    expect(fromObject(object)).toEqual({
      problems: [],
      description: parse('k8s://jobs?preset=calm&lease=x&token-base=7'),
    })
  })

  test('makes a backend with the lease of its preset', async () => {
    const backend = await backendFrom(parse('k8s://jobs?preset=fast'), {
      warn: () => undefined,
      onBackgroundFailure: () => undefined,
    })
    expect(backend.timing.leaseMs).toBe(1000)
    await backend.close()
  })
})

test.each(['15', '15sec', '2min', '1m30s', '7d'])(
  'warns that lease=%s names the Lease object rather than a duration',
  async (name) => {
    const warnings: string[] = []
    const context = { warn: (text: string) => warnings.push(text), onBackgroundFailure: () => undefined }
    await (await backendFrom(parse(`k8s://jobs?lease=${name}`), context)).close()
    expect(warnings).toEqual([expect.stringContaining('names the Lease object')])
  },
)
