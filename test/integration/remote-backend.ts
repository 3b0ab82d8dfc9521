/**
 * A backend in a process of its own, for tests that kill or stop that process. It has only the methods that these tests
 * need.
 */
import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Backend, Candidacy, Renewal, Session, SessionTicket } from '../../src/contract/backend.ts'
import { local, type LocalOptions } from '../../src/backends/local.ts'
import { MandateError, type MandateErrorCode } from '../../src/errors.ts'
import { systemClock } from '../../src/system/clock.ts'

const program = fileURLToPath(new URL('./fixtures/local-process.mjs', import.meta.url))
const offsetMs = Number(process.hrtime.bigint()) / 1e6 - performance.now()

interface Reply {
  readonly call?: number
  readonly value?: unknown
  readonly error?: { readonly code?: MandateErrorCode; readonly message: string }
  /** An event of an object that this call created. */
  readonly of?: number
  readonly name?: string
}

export interface RemoteBackend {
  readonly backend: Backend
  kill(signal: NodeJS.Signals): void
  /** The ticket of the newest session. */
  ticket(): Promise<SessionTicket>
  /** Resolves when the process has ended. */
  readonly ended: Promise<unknown>
}

export function remoteLocal(options: LocalOptions): RemoteBackend {
  const child = fork(program, [JSON.stringify(options)], { serialization: 'advanced' })
  const ended = new Promise((resolve) => child.once('exit', resolve))
  const answers = new Map<number, (reply: Reply) => void>()
  const listeners = new Map<number, Record<string, ((value: unknown) => void) | undefined>>()
  let calls = 0
  let newest: number | undefined
  child.on('message', (message) => {
    const reply = message as Reply
    if (reply.call !== undefined) answers.get(reply.call)?.(reply)
    if (reply.of !== undefined) listeners.get(reply.of)?.[reply.name ?? '']?.(here(reply.value))
  })
  const ask = (name: string, on?: number, value?: unknown, events?: object): [number, Promise<unknown>] => {
    const call = ++calls
    if (events !== undefined) listeners.set(call, bound(events))
    const answer = new Promise((resolve, reject) => {
      answers.set(call, ({ value: is, error }) => {
        if (error === undefined) resolve(is)
        else reject(new MandateError(error.code ?? 'INTERNAL', error.message, {}))
      })
    })
    answer.catch(() => undefined)
    if (child.connected) child.send({ call, name, on, value }, () => undefined)
    return [call, answer]
  }
  const share: Backend['share'] = async (request) => {
    let reported: ((renewal: Renewal) => void) | undefined
    const [id, scope] = ask('share', undefined, request, {
      renewed: (renewal: Renewal) => reported?.(renewal),
    })
    newest = id
    const session: Session = {
      scope: (await scope) as string,
      onRenewed: (listener) => void (reported = listener),
      enter: (wish, on) => {
        const [candidacy] = ask('enter', id, wish, on)
        return { leave: () => ask('leave', candidacy)[1] } as unknown as Candidacy
      },
      observe: (election, on) => {
        const [observation] = ask('observe', id, election, on)
        return { close: () => void listeners.delete(observation) }
      },
      close: async () => undefined,
    }
    return { session, leave: async () => void (await ask('leave', id)[1]) }
  }
  const close = async (): Promise<void> => void (await ask('close')[1])
  let isDead = false
  const clock = systemClock()
  // A dead process has no valid leadership.
  const elapsedMs: typeof clock.elapsedMs = (since) => (isDead ? Infinity : clock.elapsedMs(since))
  return {
    // Capabilities, clock and timing come from a backend that is otherwise not used.
    backend: Object.assign(local({ ...options, clock: { ...clock, elapsedMs } }), { share, close }),
    kill: (signal) => {
      isDead ||= signal === 'SIGKILL'
      child.kill(signal)
    },
    ticket: async () => (await ask('ticket', newest)[1]) as SessionTicket,
    ended,
  }
}

function bound(events: object): Record<string, (value: unknown) => void> {
  const call = (name: string) => (value: unknown) =>
    (events as Record<string, ((given: unknown) => void) | undefined>)[name]?.(value)
  return Object.fromEntries(
    ['waiting', 'won', 'ended', 'renewed', 'led', 'vacant', 'unknown'].map((name) => [name, call(name)]),
  )
}

/** Converts the instants of renewals to the clock of this process. */
function here(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if ('renewal' in value) return { ...value, renewal: here(value.renewal) }
  if (!('sentAt' in value)) return value
  const { sentAt } = value as Renewal
  return { ...value, sentAt: { ...sentAt, monotonicMs: sentAt.monotonicMs - offsetMs } }
}
