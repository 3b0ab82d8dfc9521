/** The YAML that grants a candidate its rights. */
import { lockFormats, type LockFormat } from './lock-format.ts'

export interface RoleTarget {
  readonly namespace: string
  readonly lease: string
  /** Further objects to grant. A Role cannot name them by a pattern. */
  readonly otherLeases?: readonly string[]
  /** @default a Lease */
  readonly format?: Pick<LockFormat, 'apiGroup' | 'resource'>
  /** Includes the right to label the leader's pod. */
  readonly leaderLabel?: boolean
  /** Includes the right to write events. */
  readonly events?: boolean
}

/**
 * Quotes a name if YAML would not read it as text. Kubernetes allows names that YAML 1.1, which kubectl reads, takes
 * for a number, a boolean, a time or null: `2024`, `0x1f`, `1e3`, `no`, `null`.
 */
export function yamlName(name: string): string {
  return /^(\d.*|y|n|yes|no|on|off|true|false|null)$/i.test(name) ? `'${name}'` : name
}

/** `create` cannot be limited to a name, because Kubernetes does not know the name yet when it checks the right. */
export function roleFor(target: RoleTarget): string {
  const { namespace, lease, format = lockFormats.lease, leaderLabel = false, events = false } = target
  const { apiGroup, resource } = format
  const names = [lease, ...(target.otherLeases ?? [])].map((name) => `'${name}'`)
  return [
    'apiVersion: rbac.authorization.k8s.io/v1',
    'kind: Role',
    `metadata: { name: ${yamlName(`${lease}-election`)}, namespace: ${yamlName(namespace)} }`,
    'rules:',
    `  - { apiGroups: ['${apiGroup}'], resources: ['${resource}'], verbs: ['create'] }`,
    `  - apiGroups: ['${apiGroup}']`,
    `    resources: ['${resource}']`,
    `    resourceNames: [${names.join(', ')}]`,
    "    verbs: ['get', 'update', 'watch']",
    ...(leaderLabel ? [labelRule] : []),
    ...(events ? ["  - { apiGroups: [''], resources: ['events'], verbs: ['create'] }"] : []),
  ].join('\n')
}

/** The status accepts labels but no specification, so this right changes no image and no command. */
const labelRule = "  - { apiGroups: [''], resources: ['pods/status'], verbs: ['patch'] }"

/** For pods that are not in the namespace of the Lease. */
export function labelRoleFor(namespace: string): string {
  return [
    'apiVersion: rbac.authorization.k8s.io/v1',
    'kind: Role',
    `metadata: { name: leader-label, namespace: ${yamlName(namespace)} }`,
    'rules:',
    labelRule,
  ].join('\n')
}
