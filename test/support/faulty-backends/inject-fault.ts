import type {
  Backend,
  BackendCapabilities,
  BackendEnv,
  Candidacy,
  CandidacyEvents,
  CandidacyRequest,
  Memo,
  ObserveEvents,
  Observer,
  OperatorAnswer,
  OperatorRequest,
  Renewal,
  Session,
  SessionShare,
} from '../../../src/contract/backend.ts'
import type { ConformanceSetup, ConformanceWorld } from '../../../src/testing/conformance.ts'

/** A backend without the fault, as faults see it. */
interface Host {
  readonly backend: Backend
  readonly env: BackendEnv
  /** The fault hooks that the case has called. A fault may delete an entry to react once. */
  readonly called: Set<string>
}

interface SessionHost extends Host {
  readonly session: Session
  readonly candidateId: string
}

interface Entry extends SessionHost {
  readonly request: CandidacyRequest
  readonly on: CandidacyEvents
}

/** One candidacy, and what happened to it so far. */
export interface FaultyCandidacy extends Entry {
  readonly candidacy: Candidacy
  readonly grant?: { readonly token: bigint; readonly renewal: Renewal }
  readonly hasEnded?: boolean
  /** Set by a fault to suppress all later events. */
  isSilent?: boolean
}

/** The changed part of the backend. Everything else goes to the healthy backend. */
export interface Fault {
  readonly capabilities?: (healthy: BackendCapabilities) => BackendCapabilities
  readonly scope?: (host: SessionHost) => string
  readonly created?: (host: Host) => void
  readonly closeBackend?: (host: Host) => Promise<void>
  readonly share?: (host: Host, ...args: Parameters<Backend['share']>) => Promise<SessionShare>
  readonly leaveShare?: (host: SessionHost, leave: () => Promise<void>) => Promise<void>
  readonly observer?: (healthy: Observer) => Observer
  /** Called once for each process. */
  readonly memo?: (healthy: Memo) => Memo
  readonly requestHandover?: (
    host: Host,
    request: OperatorRequest,
    send: (request: OperatorRequest) => Promise<OperatorAnswer>,
  ) => Promise<OperatorAnswer>
  /** Called before a candidacy begins. May take its place. */
  readonly enter?: (entry: Entry) => Candidacy | void
  readonly request?: (request: CandidacyRequest, host: SessionHost) => Partial<CandidacyRequest>
  readonly token?: (token: bigint, entry: Entry) => bigint
  readonly events?: (candidacy: FaultyCandidacy) => Partial<CandidacyEvents>
  readonly candidacy?: (candidacy: FaultyCandidacy) => Partial<Candidacy>
  /** Makes the session report its renewals as a whole, and replaces each of them by these. */
  readonly sessionRenewals?: (renewal: Renewal, env: BackendEnv) => readonly Renewal[]
  readonly observe?: (
    host: SessionHost,
    ...args: Parameters<Session['observe']>
  ) => { close(): void } | undefined
  readonly states?: (on: ObserveEvents) => Partial<ObserveEvents>
  readonly world?: (healthy: ConformanceWorld) => Partial<ConformanceWorld>
}

/** A backend with one known bug. */
export interface FaultyBackend extends Fault {
  /** Cases that must fail, without their modes. */
  readonly caughtBy: string | readonly string[]
  /** For a fault with state. Called once for each world. */
  readonly create?: (healthy: ConformanceSetup) => Fault
  /** For a fault of the arbiter: the setup to use instead of the healthy one. */
  readonly setup?: () => ConformanceSetup
}

export function injectFault(healthy: ConformanceSetup, faulty: Partial<FaultyBackend>): ConformanceSetup {
  const setup = faulty.setup?.() ?? healthy
  return {
    ...setup,
    create: async () => faultyWorld(await setup.create(), { ...faulty, ...faulty.create?.(setup) }),
  }
}

function faultyWorld(world: ConformanceWorld, fault: Fault): ConformanceWorld {
  const called = new Set<string>()
  const healthyOf = new Map<Backend, Backend>()
  const forHealthy = (hook: 'crash' | 'disconnect' | 'reconnect' | 'loseNextReply' | 'delayReplies') => {
    const run = world[hook]?.bind(world)
    if (run === undefined) return {}
    const call = (backend: Backend, ms: number): void | Promise<void> => {
      called.add(hook)
      return run(healthyOf.get(backend) ?? backend, ms)
    }
    return { [hook]: call }
  }
  return {
    ...world,
    ...forHealthy('crash'),
    ...forHealthy('disconnect'),
    ...forHealthy('reconnect'),
    ...forHealthy('loseNextReply'),
    ...forHealthy('delayReplies'),
    restartArbiter: () => {
      called.add('restartArbiter')
      return world.restartArbiter?.()
    },
    candidate: async (id) => {
      const backend = await world.candidate(id)
      const faulty = faultyBackend({ backend, env: backend.env, called }, fault)
      healthyOf.set(faulty, backend)
      return faulty
    },
    ...fault.world?.(world),
  }
}

function faultyBackend(host: Host, fault: Fault): Backend {
  const { backend } = host
  const { requestHandover } = backend
  const sessions = new Map<Session, Session>()
  const capabilities = fault.capabilities?.(backend.capabilities) ?? backend.capabilities
  fault.created?.(host)
  return {
    ...backend,
    capabilities,
    ...(fault.memo !== undefined && { memo: fault.memo(backend.memo!) }),
    start: (o) => backend.start(o),
    close: () => fault.closeBackend?.(host) ?? backend.close(),
    shareObserver: async (o) => {
      const { observer, leave } = await backend.shareObserver(o)
      return { observer: fault.observer?.(observer) ?? observer, leave: () => leave() }
    },
    share: async (request, o) => {
      const share = await (fault.share?.(host, request, o) ?? backend.share(request, o))
      const inner = { ...host, session: share.session, candidateId: request.candidateId }
      const session = sessions.get(share.session) ?? faultySession(inner, fault)
      sessions.set(share.session, session)
      const leave = (): Promise<void> => share.leave({})
      return { session, leave: () => fault.leaveShare?.(inner, leave) ?? leave() }
    },
    ...(requestHandover !== undefined && {
      requestHandover: (request, o) => {
        const send = (changed: OperatorRequest): Promise<OperatorAnswer> => requestHandover(changed, o)
        return fault.requestHandover?.(host, request, send) ?? send(request)
      },
    }),
  }
}

function faultySession(host: SessionHost, fault: Fault): Session {
  const { session, env } = host
  let renewAll: ((renewal: Renewal) => void) | undefined
  const { sessionRenewals } = fault
  return {
    scope: fault.scope?.(host) ?? session.scope,
    enter: (request, on) => {
      const renewed = (renewal: Renewal): void => {
        if (sessionRenewals === undefined) on.renewed(renewal)
        else for (const each of sessionRenewals(renewal, env)) renewAll?.(each)
      }
      return enterWithFault({ ...host, request, on: { ...on, renewed } }, fault)
    },
    observe: (election, on) => {
      const states = fault.states?.(on)
      const changed: ObserveEvents = {
        led: states?.led ?? ((leader) => on.led(leader)),
        vacant: states?.vacant ?? (() => on.vacant()),
        unknown: states?.unknown ?? ((cause) => on.unknown(cause)),
      }
      return fault.observe?.(host, election, changed) ?? session.observe(election, changed)
    },
    close: (o) => session.close(o),
    ...(sessionRenewals !== undefined && { onRenewed: (reported) => void (renewAll = reported) }),
  }
}

function enterWithFault(entry: Entry, fault: Fault): Candidacy {
  const { request, session } = entry
  const instead = fault.enter?.(entry)
  if (instead) return instead
  const state: { -readonly [key in keyof FaultyCandidacy]: FaultyCandidacy[key] } = {
    ...entry,
    candidacy: {
      leave: (o) => candidacy.leave(o),
      transfer: (to, o) => candidacy.transfer(to, o),
      proclaim: (metadata, o) => candidacy.proclaim(metadata, o),
    },
  }
  const on = { ...entry.on, ...fault.events?.(state) }
  const unlessSilent = (emit: () => void): void => {
    if (state.isSilent !== true) emit()
  }
  const candidacy = session.enter(
    { ...request, ...fault.request?.(request, entry) },
    {
      waiting: () => unlessSilent(() => on.waiting()),
      won: ({ token, renewal }) => {
        state.grant = { token: fault.token?.(token, entry) ?? token, renewal }
        const { grant } = state
        unlessSilent(() => on.won(grant))
      },
      renewed: (renewal) => unlessSilent(() => on.renewed(renewal)),
      handoverRequested: (asked) => unlessSilent(() => on.handoverRequested?.(asked)),
      ended: (end) => {
        state.hasEnded = true
        unlessSilent(() => on.ended(end))
      },
    },
  )
  return {
    ...state.candidacy,
    ...fault.candidacy?.(state),
    get failure() {
      return candidacy.failure
    },
  }
}
