/**
 * The annotation that adds what client-go's record lacks: the leader's process, metadata and token. It is valid only
 * while its holder and acquire time match the election's, because other clients keep annotations when they take over.
 */
import { fieldsOf, isMetadata, jsonIn } from '../../clients/foreign-data.ts'
import type { Metadata } from '../../contract/backend.ts'
import type { LeaseRecord } from '../../runtime/record-store/lease-store.ts'
import { annotatedWith, type KubernetesObject, type LeaderFields } from './lock-format.ts'

export const ANNOTATION = 'mandate.dev/leadership'

interface LeadershipAnnotation {
  readonly incarnation: string
  readonly metadata: Metadata
  /** Null until the leader's second write, because it learns its token only from the answer to the winning one. */
  readonly token: bigint | null
  readonly preferred?: string
}

/** Returns undefined if the current leadership has no annotation, or if an operator has damaged it. */
export function annotationOf(
  object: KubernetesObject,
  { holderIdentity, acquireTime: acquiredAt }: LeaderFields,
): LeadershipAnnotation | undefined {
  const written = fieldsOf(jsonIn(object.metadata?.annotations?.[ANNOTATION] ?? ''))
  const { holder, acquireTime, incarnation, metadata, token = null, preferred } = written
  if (holder !== holderIdentity || acquireTime !== acquiredAt) return undefined
  if (typeof incarnation !== 'string' || !isMetadata(metadata)) return undefined
  if (token !== null && !(typeof token === 'string' && /^\d{1,40}$/.test(token))) return undefined
  return {
    incarnation,
    metadata,
    token: token === null ? null : BigInt(token),
    ...(typeof preferred === 'string' ? { preferred } : {}),
  }
}

export function withAnnotation(
  object: KubernetesObject,
  { holder, incarnation, metadata, preferred }: LeaseRecord,
  terms: {
    readonly acquireTime: string
    readonly token: bigint | null
    /**
     * The exact renewal time, for locks that store whole seconds. Nobody reads it, but it makes each renewal a
     * change.
     */
    readonly renewTime: string | undefined
  },
): KubernetesObject {
  const { acquireTime, renewTime } = terms
  const token = terms.token?.toString() ?? null
  const written = { holder, acquireTime, incarnation, metadata, token, preferred, renewTime }
  return annotatedWith(object, ANNOTATION, written)
}

/**
 * Records the current resourceVersion as the token, if the annotation has none yet. Until then, readers take the
 * version for the token, so a write other than a renewal must call this or it would change the token.
 */
export function withVersionAsToken(object: KubernetesObject): KubernetesObject {
  const { annotations, resourceVersion } = object.metadata ?? {}
  const written = fieldsOf(jsonIn(annotations?.[ANNOTATION] ?? ''))
  if (written['token'] !== null) return object
  return annotatedWith(object, ANNOTATION, { ...written, token: resourceVersion })
}
