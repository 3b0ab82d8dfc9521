/** The option `tls` of etcd, Consul and ZooKeeper. */
import type { OptionRule } from '../contract/option-problems.ts'
import { isRecord } from '../input/values.ts'
import { hasPemTexts, PEM_TEXTS } from '../system/tls/pem-texts.ts'

export const TLS_RULE: OptionRule = [
  (value: unknown) => typeof value === 'boolean' || (isRecord(value) && hasPemTexts(value)),
  `true, or an object of ca, cert, key and servername; ${PEM_TEXTS}`,
  'secret',
]

/** Returns undefined without TLS. An object is not copied, because its owner may assign renewed certificates to it. */
export function tlsSettings<Tls extends object>(tls: boolean | Tls | undefined): Partial<Tls> | undefined {
  return tls === true ? {} : tls || undefined
}
