/** Adapts a `StoreDriver` to a `BackendDriver`, by wrapping each of its sessions in a `ManagedSession`. */
import { defineBackend } from './define-backend.ts'
import type { BackendOptions } from './define-backend.ts'
import type { Backend, BackendDriver, BackendEnv, LeaseTiming } from '../contract/backend.ts'
import { plainObserver } from './session/observations.ts'
import { ManagedSession } from './session/managed-session.ts'
import { retryAfterStall } from './session/retry-after-stall.ts'
import type { StoreDriver } from './session/store-driver.ts'

export function managed(store: StoreDriver, env: BackendEnv, timing: LeaseTiming): BackendDriver {
  const { start, releaseSession, requestHandover, listElections, heldBack, memo, close } = store
  return {
    capabilities: store.capabilities,
    ...(start === undefined ? {} : { start: (o) => start.call(store, o) }),
    ...(releaseSession === undefined
      ? {}
      : { releaseSession: (ticket, o) => releaseSession.call(store, ticket, o) }),
    ...(requestHandover === undefined
      ? {}
      : { requestHandover: (request, o) => requestHandover.call(store, request, o) }),
    ...(listElections === undefined ? {} : { listElections: (o) => listElections.call(store, o) }),
    ...(heldBack === undefined ? {} : { heldBack: (leaseMs) => heldBack.call(store, leaseMs) }),
    ...(memo === undefined ? {} : { memo }),
    ...(close === undefined ? {} : { close: () => close.call(store) }),
    open: (request, o) =>
      retryAfterStall(env.clock, () => ManagedSession.open({ store, env, timing }, request, o)),
    openObserver: async (o) => {
      const scope = await retryAfterStall(env.clock, () => store.scope(o))
      const scopeOf = (election: string): string => store.scopeOf?.(election) ?? scope
      return { ...plainObserver(scope, (election, on) => store.observe(election, on)), scopeOf }
    },
  }
}

/**
 * Like `defineBackend`, but for a `StoreDriver`.
 * @experimental A minor release may change it.
 */
export function defineStore(create: (env: BackendEnv) => StoreDriver, options: BackendOptions): Backend {
  const backend = defineBackend((env) => managed(create(env), env, options.timing), options)
  return Object.assign(backend, { reconnects: true })
}
