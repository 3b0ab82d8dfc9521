/**
 * An annotation for what client-go's record does not have: the process that leads, its metadata and its token. It
 * counts only while its holder and acquire time match the election, because client-go and others keep annotations when
 * they take over.
 */
import { fieldsOf, isMetadata, jsonIn } from '../../clients/foreign-data.ts'
import type { Metadata } from '../../contract/backend.ts'
import type { LeaseRecord } from '../../runtime/record-store/lease-store.ts'
import { annotatedWith, type KubernetesObject, type LeaderFields } from './lock-format.ts'

export const ANNOTATION = 'mandate.dev/leadership'

interface LeadershipAnnotation {
  readonly incarnation: string
  readonly metadata: Metadata
  /** Null until the leader's next write, because the answer to the winning write contains the token. */
  readonly token: bigint | null
  readonly preferred?: string
}

/** Undefined: there is no annotation of the present leadership, or an operator has damaged it. */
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
    /** The exact time, because some locks have whole seconds. It is written and never read. */
    readonly renewTime: string | undefined
  },
): KubernetesObject {
  const { acquireTime, renewTime } = terms
  const token = terms.token?.toString() ?? null
  const written = { holder, acquireTime, incarnation, metadata, token, preferred, renewTime }
  return annotatedWith(object, ANNOTATION, written)
}

/** Readers take the version for the token until that is written down. So a write that is no renewal has to keep it. */
export function withVersionAsToken(object: KubernetesObject): KubernetesObject {
  const { annotations, resourceVersion } = object.metadata ?? {}
  const written = fieldsOf(jsonIn(annotations?.[ANNOTATION] ?? ''))
  if (written['token'] !== null) return object
  return annotatedWith(object, ANNOTATION, { ...written, token: resourceVersion })
}
