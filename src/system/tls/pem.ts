import { X509Certificate } from 'node:crypto'

/** A certificate or key in PEM, as options take it. */
export type Pem = string | Uint8Array

const PEM_BLOCK = /-----BEGIN ([A-Z\d ]+)-----([\w+/=\s]+)-----END \1-----\s*/g

/**
 * True if a block is commented out. `before` is the text ahead of BEGIN on its line. OpenSSL skips a block with any
 * text there, so people disable one that way.
 */
function isDisabled(before: string, body: string): boolean {
  if (/^([#;]|\/\/)/.test(before)) return true
  // If the block has lost its line breaks, the text before it is only a label.
  if (!/^[ \t]*[\r\n]/.test(body)) return false
  // A quote, `NAME=` or another block's END line is left over from pasting, and does not disable the block.
  return !/(^|["'`=]|-----[,;]?)$/.test(before.trimEnd())
}

/** Returns the PEM as a string, with its line breaks repaired. */
export function pemOf(pem: Pem | readonly Pem[] | undefined): string | undefined {
  // Node also takes a list of authorities.
  if (Array.isArray(pem)) return pem.map((each: Pem) => String(pemOf(each))).join('\n')
  const text = pem === undefined || typeof pem === 'string' ? pem : Buffer.from(pem as Uint8Array).toString()
  // OpenSSL silently skips a certificate unless BEGIN and END have their own lines. Pasting often breaks those lines.
  return text
    ?.replace(/(\\r)?\\n|\r(?!\n)/g, '\n')
    .replace(/^[ \t\uFEFF]+/gm, '')
    .replace(PEM_BLOCK, (block, kind: string, body: string, at: number, all: string) =>
      isDisabled(all.slice(all.lastIndexOf('\n', at) + 1, at), body)
        ? block
        : `\n-----BEGIN ${kind}-----\n${body.trim().replace(/\n\s+/g, '\n')}\n-----END ${kind}-----\n`,
    )
    .replace(/^\n+(?=-----BEGIN)/gm, '')
}

/** Returns each certificate that is not commented out, even if it lacks its END line. */
export function certificatesIn(pem: string): readonly string[] {
  const blocks = pemOf(pem)?.split(/^(?=-----BEGIN )/m) ?? []
  return blocks.filter((block) => /^-----BEGIN (TRUSTED )?CERTIFICATE-/.test(block))
}

export function beginsWithCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0
  } catch {
    return false
  }
}
