import { X509Certificate } from 'node:crypto'

/** A certificate or key in PEM, as options take it. */
export type Pem = string | Uint8Array

/** Matches from BEGIN to END, unless the line begins with `#`. */
const PEM_BLOCK = /-----BEGIN (?<!^#.*)([A-Z\d ]+)-----([\w+/=\s]+)-----END \1-----\s*/gm

/** Returns the PEM as a string, with its line breaks repaired. */
export function pemOf(pem: Pem | readonly Pem[] | undefined): string | undefined {
  // Node also takes a list of authorities.
  if (Array.isArray(pem)) return pem.map((each: Pem) => String(pemOf(each))).join('\n')
  const text = pem === undefined || typeof pem === 'string' ? pem : Buffer.from(pem as Uint8Array).toString()
  // OpenSSL silently skips a certificate unless BEGIN and END have their own lines. Pasting often breaks those lines.
  return text
    ?.replace(/(\\r)?\\n|\r(?!\n)/g, '\n')
    .replace(/^[ \t]+/gm, '')
    .replace(
      PEM_BLOCK,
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

/** Names the first damaged certificate, because OpenSSL silently stops reading there. */
export function damageIn(pem: string): string | undefined {
  const index = certificatesIn(pem).findIndex((each) => !beginsWithCertificate(each))
  if (index === -1) return undefined
  return `certificate ${index + 1} is damaged, so it and those after it are not trusted`
}

export function beginsWithCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0
  } catch {
    return false
  }
}
