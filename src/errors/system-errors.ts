/**
 * Translates the errors of Node.js, OpenSSL and the operating system. It reads their text, because database clients and
 * worker threads often pass on the message and drop the code.
 */
import type { FailureKind } from './kinds.ts'

/** The first match wins. */
const KINDS: readonly (readonly [RegExp, FailureKind])[] = [
  [/\bENOTFOUND\b/, 'unknown-host'],
  [/\bE(CONNREFUSED|CONNRESET|TIMEDOUT|HOSTUNREACH|NETUNREACH|AI_AGAIN|PIPE)\b/, 'unreachable'],
  [/\bENOSPC\b/, 'disk-full'],
  [/certificate is not yet valid/, 'certificate-not-yet-valid'],
  [/certificate has expired|certificate purpose/, 'invalid-certificate'],
  [/alert (certificate|bad certificate|unknown ca)/, 'client-certificate'],
  [/(self.signed|issuer|the first) certificate|certificate('s altnames| signature)/, 'untrusted-certificate'],
  [/\bSSL\b|secure connection/, 'tls'],
  [/Parse Error/, 'protocol'],
]

/** `message` must come from Node.js or a client library, never from Mandate. */
export function systemKind(message: string): FailureKind | undefined {
  return KINDS.find(([words]) => words.test(message))?.[1]
}

/** The kind of a connection that failed with these messages, one for each server that was tried. */
export function connectionKind(...messages: readonly string[]): FailureKind {
  return (
    messages.map(systemKind).find((kind) => kind !== undefined && kind !== 'unreachable') ?? 'unreachable'
  )
}

/** True if a process or thread could not start because the user or the container has too many. */
export const isProcessLimit = (message: string): boolean => /EAGAIN|SIGABRT/.test(message)

/** True if the runtime lacks the function that was called. */
export const isNotImplemented = (message: string): boolean => message.includes('Method not implemented')

/** `fetch` has one message for all failures, and gives the reason as the cause. */
export const isFetchFailure = (message: unknown): message is string => message === 'fetch failed'
