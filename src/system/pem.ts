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
