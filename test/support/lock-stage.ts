/** What the programs of `lock-programs.ts` run on, and the steps that they share. */
import { inspect } from 'node:util'
import { expect } from 'vitest'
import type { Mandate, MandateOptions } from '../../src/app/index.ts'
import type { Backend } from '../../src/contract/backend.ts'
import type { MandateError } from '../../src/errors.ts'

/** By the claim that each of them checks. */
export type Programs = Readonly<Record<string, (stage: Stage) => Promise<void>>>

export interface Replica {
  readonly shop: Mandate
  readonly backend: Backend
  /** From now on, the store does not answer this replica. */
  cut(): void
}

export interface Stage {
  readonly leaseMs: number
  /** Opens another replica of this program's application. */
  readonly replica: (options?: Pick<MandateOptions, 'signal'>) => Promise<Replica>
  readonly sleep: (ms: number) => Promise<void>
  /** What the replicas have reported in the background. */
  readonly failures: readonly unknown[]
}

export const aborted = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => (signal.aborted ? resolve() : signal.addEventListener('abort', () => resolve())))

/** Like `fetch` to a server that never answers. */
export const request = (signal: AbortSignal): Promise<never> =>
  aborted(signal).then(() => Promise.reject(signal.reason))

export const errorOf = (call: Promise<unknown>): Promise<MandateError<'LOCK_INTERRUPTED'>> =>
  call.then(
    (value) => expect.unreachable(`the call has resolved with ${inspect(value)}`),
    (error: MandateError<'LOCK_INTERRUPTED'>) => error,
  )

export const INTERRUPTED = { code: 'LOCK_INTERRUPTED', kind: 'interrupted' }
