/** Decodes text files, whichever editor or shell wrote them. */

/**
 * Decodes UTF-8 and UTF-16, with or without a byte-order mark. Other encodings cannot be told apart.
 * @throws Error with the line of the first invalid byte
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes)
  try {
    // The decoder drops the byte-order mark.
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch (cause) {
    const line = encoding === 'utf-8' ? lineOfInvalid(bytes) : undefined
    const where = line === undefined ? '' : `, see line ${line}`
    throw new Error(`it is not valid ${encoding.toUpperCase()}${where}: save it as UTF-8`, { cause })
  }
}

/**
 * Decodes a file and normalizes its line endings. Old Mac editors use a lone carriage return, which YAML reads as a
 * space.
 */
export function decodeLines(bytes: Uint8Array): string {
  return decodeText(bytes).replace(/\r\n?/g, '\n')
}

/** Removes a trailing `---`, which would begin a second, empty document that the YAML parser rejects. */
export const oneDocument = (yaml: string): string =>
  yaml.replace(/\n---(?: +#.*| *)(?:\n(?:--- |---$)? *(?:#.*)?)*(?![^])/m, '\n')

/** Returns the YAML parser's message and position, without its excerpt of the file, which may hold secrets. */
export function yamlProblem({ message }: Error): string {
  const [what = ''] = message.split(/:?\n/)
  return what.replace(/((?<=\S)[:;]|(?<=escape sequence)) .*?(?= at line \d+, column \d+$|$)/, '')
}

/**
 * Detects UTF-16, which PowerShell writes. A file's first character is ASCII, so in UTF-16 one of its first two bytes
 * is zero.
 */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

/** Returns the number of the first line that is not valid UTF-8. */
function lineOfInvalid(bytes: Uint8Array): number {
  const decoder = new TextDecoder('utf-8', { fatal: true })
  let line = 1
  for (let from = 0; from <= bytes.length; line++) {
    const end = bytes.indexOf(0x0a, from)
    try {
      decoder.decode(bytes.subarray(from, end === -1 ? bytes.length : end))
    } catch {
      return line
    }
    if (end === -1) break
    from = end + 1
  }
  return line
}
