/** A certificate or key in PEM, as options take it. */
export type Pem = string | Uint8Array

/** A whole block, unless it is in a comment. */
const PEM_BLOCK = /-----BEGIN (?<!^#.*)([A-Z\d ]+)-----([\w+/=\s]+)-----END \1-----\s*/gm

/** In the type that `node:tls` declares, which has `Buffer` in place of `Uint8Array`. */
export function pemOf(pem: Pem | readonly Pem[] | undefined): string | undefined {
  // Node also takes a list of authorities.
  if (Array.isArray(pem)) return pem.map((each: Pem) => String(pemOf(each))).join('\n')
  const text = pem === undefined || typeof pem === 'string' ? pem : Buffer.from(pem as Uint8Array).toString()
  // OpenSSL silently skips a certificate unless BEGIN and END have their own lines. Pasted or joined texts lack them.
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

/** The certificates outside of comments. One that is cut off reaches to the next block. */
export function certificatesIn(pem: string): readonly string[] {
  const blocks = pemOf(pem)?.split(/^(?=-----BEGIN )/m) ?? []
  return blocks.filter((block) => /^-----BEGIN (TRUSTED )?CERTIFICATE-/.test(block))
}
