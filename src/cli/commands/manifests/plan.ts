/** The checked options of `mandate manifests`. */
import { MandateError } from '../../../errors.ts'
import { invalidOption } from '../../../input/invalid-option.ts'

export type Shape = 'run' | 'sidecar' | 'jobs'
export type Preset = 'fast' | 'default' | 'calm'

export interface ManifestPlan {
  /** The name of the election, its Lease and the Deployment. */
  readonly name: string
  readonly namespace: string
  /**
   * `run`: the image holds the program and `mandate`. `sidecar`: `serve` runs beside the image of the program. `jobs`: the
   * program runs on every replica, and elects with `mandate/jobs`.
   */
  readonly shape: Shape
  readonly jobs: readonly string[]
  readonly image: string
  /** The image of the sidecar. */
  readonly mandateImage: string
  /** The command of `mandate run`. */
  readonly command: readonly string[]
  readonly replicas: number
  /** Let `mandate run` answer a readiness probe, and with its metrics. The sidecar always does. */
  readonly probes: boolean
  readonly preset: Preset
  /** Label the pod of the leader, and add a Service that selects it. */
  readonly service: boolean
  readonly events: boolean
  readonly flowSchema: boolean
}

/** Names of Services have the strictest rule, and a suffix is added. */
const LABEL = /^[a-z]([-a-z0-9]*[a-z0-9])?$/
const nameMax = 50

/** @throws INVALID_NAME */
export function checkedName(name: string): string {
  if (name.length <= nameMax && LABEL.test(name)) return name
  const reason = `names Kubernetes objects: at most ${nameMax} lowercase letters, digits and '-', beginning with a letter`
  throw new MandateError('INVALID_NAME', `the election's name ${JSON.stringify(name)} ${reason}`, {
    name,
    reason,
  })
}

/** @throws INVALID_OPTIONS */
export function checkedNamespace(namespace: string): string {
  if (namespace.length <= 63 && /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(namespace)) return namespace
  throw invalidOption('--namespace', namespace, "at most 63 lowercase letters, digits and '-'")
}

/** It is written into YAML without quotes. @throws INVALID_OPTIONS */
export function checkedImage(flag: string, image: string): string {
  if (image.length <= 500 && /^[a-zA-Z0-9]([-a-zA-Z0-9._:/@]*[a-zA-Z0-9])?$/.test(image)) return image
  throw invalidOption(`--${flag}`, image, 'the name of an image, such as billing:1.4')
}
