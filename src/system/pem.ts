import { X509Certificate } from 'node:crypto'

/** A certificate or key in PEM, as options take it. */
export type Pem = string | Uint8Array

/** A block that begins its line, perhaps in quotes, or that follows such a block. Other text before it disables it. */
const OWN_BLOCK =
  /-----BEGIN (?<=^(?:(?![#;]|\/\/).*-----END [A-Z\d ]+-----)?["'\uFEFF \t]*-----BEGIN )([A-Z\d ]+)-----([\w+/=\s]+)-----END \1-----\s*/gm
/** A block behind any text but the sign of a comment. */
const ANY_BLOCK = /-----BEGIN (?<![#;/][ \t]*-----BEGIN )([A-Z\d ]+)-----([\w+/=\s]+)-----END \1-----\s*/g

/** Returns the PEM as a string, with its line breaks repaired. */
export function pemOf(pem: Pem | readonly Pem[] | undefined): string | undefined {
  // Node also takes a list of authorities.
  if (Array.isArray(pem)) return pem.map((each: Pem) => String(pemOf(each))).join('\n')
  const text = pem === undefined || typeof pem === 'string' ? pem : Buffer.from(pem as Uint8Array).toString()
  if (text === undefined) return undefined
  // OpenSSL silently skips a certificate unless BEGIN and END have their own lines. Pasting often breaks those lines.
  const lines = text.replace(/(\\r)?\\n|\r(?!\n)/g, '\n').replace(/^[ \t\uFEFF]+/gm, '')
  // In a text of one line, or without any other block, the text before a block is a label.
  const hasLabels = !lines.trim().includes('\n') || lines.search(OWN_BLOCK) === -1
  return lines
    .replace(
      hasLabels ? ANY_BLOCK : OWN_BLOCK,
      (_, kind: string, body: string) =>
        `\n-----BEGIN ${kind}-----\n${body.trim().replace(/\n\s+/g, '\n')}\n-----END ${kind}-----\n`,
    )
    .replace(/^\n+(?=-----BEGIN)/gm, '')
}

/** Returns each certificate that is not commented out, even if it lacks its END line. */
export function certificatesIn(pem: string): readonly string[] {
  const blocks = pemOf(pem)?.split(/^(?=-----BEGIN )/m) ?? []
  return blocks.filter((block) => /^-----BEGIN (TRUSTED )?CERTIFICATE-/.test(block))
}

/** Describes a certificate that OpenSSL would silently skip, or at which it would stop reading. */
export function damageIn(pem: string): string | undefined {
  const all = certificatesIn(pem)
  const index = all.findIndex((each) => !beginsWithCertificate(each))
  if (index !== -1) return `certificate ${index + 1} is damaged, so it and those after it are not trusted`
  const ends = pemOf(pem)?.match(/^(?![#;]|\/\/).*-----END (TRUSTED )?CERTIFICATE-----\s*$/gm) ?? []
  return ends.length > all.length
    ? 'a certificate has no BEGIN line of its own, so it is not trusted'
    : undefined
}

export function beginsWithCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0
  } catch {
    return false
  }
}
