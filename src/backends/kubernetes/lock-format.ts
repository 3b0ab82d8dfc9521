/**
 * The objects in which Kubernetes' clients keep an election: a Lease, or for old candidates an annotation of an
 * Endpoints or ConfigMap object. All of them have the same five fields.
 */
import { fieldsOf, jsonIn, type Fields } from '../../clients/foreign-data.ts'

export type LockKind = 'lease' | 'endpoints' | 'configmaps'

/** An object as the API server sends it. Every field may be missing, and unknown ones are kept. */
export interface KubernetesObject {
  readonly metadata?: {
    readonly name?: string
    readonly namespace?: string
    readonly uid?: string
    readonly resourceVersion?: string
    readonly annotations?: Readonly<Record<string, string>> | null | undefined
    readonly [unknown: string]: unknown
  }
  readonly spec?: Fields | null | undefined
  readonly [unknown: string]: unknown
}

/** An object's `resourceVersion`, or null if there is no object. */
export type LeaseVersion = string | null

/** The fields that client-go writes. Some other clients leave fields out, or write null. */
export interface LeaderFields {
  /** Empty if there is no leader. */
  readonly holderIdentity: string
  /** 0 if the lock has no duration. */
  readonly leaseDurationSeconds: number
  readonly acquireTime: string | null
  readonly renewTime: string | null
  /** The number of changes of the holder, from 0. */
  readonly transitions: number
}

export interface LockFormat {
  readonly kind: LockKind
  readonly apiVersion: string
  /** '' is the core group. */
  readonly apiGroup: string
  readonly objectKind: string
  readonly resource: string
  fieldsOf(object: KubernetesObject): LeaderFields
  /** Returns the object with these fields. Everything else in it stays. */
  withFields(object: KubernetesObject, fields: LeaderFields): KubernetesObject
  time(wallMs: number): string
}

/** The path of a namespace's locks of this format. */
export function collectionPath({ apiVersion, resource }: LockFormat, namespace: string): string {
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`
  return `${root}/namespaces/${encodeURIComponent(namespace)}/${resource}`
}

/** The annotation of client-go's older kinds of lock. */
export const LEADER_ANNOTATION = 'control-plane.alpha.kubernetes.io/leader'

const lease: LockFormat = {
  kind: 'lease',
  apiVersion: 'coordination.k8s.io/v1',
  apiGroup: 'coordination.k8s.io',
  objectKind: 'Lease',
  resource: 'leases',
  fieldsOf: ({ spec }) => leaderFields(fieldsOf(spec), 'leaseTransitions'),
  withFields: (object, { transitions: leaseTransitions, ...fields }) => ({
    ...object,
    spec: { ...object.spec, ...fields, leaseTransitions },
  }),
  time: microTime,
}

function annotated(kind: 'endpoints' | 'configmaps', objectKind: string): LockFormat {
  // A user may have edited the annotation by hand.
  const written = ({ metadata }: KubernetesObject): Fields =>
    fieldsOf(jsonIn(metadata?.annotations?.[LEADER_ANNOTATION] ?? ''))
  return {
    kind,
    apiVersion: 'v1',
    apiGroup: '',
    objectKind,
    resource: kind,
    fieldsOf: (object) => leaderFields(written(object), 'leaderTransitions'),
    withFields: (object, { transitions: leaderTransitions, ...fields }) =>
      annotatedWith(object, LEADER_ANNOTATION, { ...written(object), ...fields, leaderTransitions }),
    time: secondsTime,
  }
}

export const lockFormats: Readonly<Record<LockKind, LockFormat>> = {
  lease,
  endpoints: annotated('endpoints', 'Endpoints'),
  configmaps: annotated('configmaps', 'ConfigMap'),
}

/** Returns the object with this annotation, as JSON. */
export function annotatedWith(object: KubernetesObject, name: string, value: object): KubernetesObject {
  const annotations = { ...object.metadata?.annotations, [name]: JSON.stringify(value) }
  return { ...object, metadata: { ...object.metadata, annotations } }
}

/** RFC 3339 with exactly six decimal places. The API server refuses the three of JavaScript (kubernetes#89156). */
export function microTime(wallMs: number): string {
  return `${new Date(wallMs).toISOString().slice(0, -1)}000Z`
}

/** RFC 3339 in whole seconds, as Go writes a `metav1.Time`. */
export function secondsTime(wallMs: number): string {
  return `${new Date(wallMs).toISOString().slice(0, -5)}Z`
}

function leaderFields(fields: Fields, transitions: string): LeaderFields {
  const text = (name: string): string | null => {
    const value = fields[name]
    return typeof value === 'string' ? value : null
  }
  // Python's ConfigMap election writes the duration as text.
  const count = (name: string): number => Number(fields[name]) || 0
  return {
    holderIdentity: text('holderIdentity') ?? '',
    leaseDurationSeconds: count('leaseDurationSeconds'),
    acquireTime: text('acquireTime'),
    renewTime: text('renewTime'),
    transitions: count(transitions),
  }
}
