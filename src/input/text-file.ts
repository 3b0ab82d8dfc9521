/** Reads text files of any editor or shell. */

/**
 * Reads UTF-8 and UTF-16, with or without a byte-order mark.
 * @throws Error with the line of the first byte that is neither. Other encodings cannot be told apart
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

/** With line feeds only. Old editors of the Mac end lines with a carriage return, which YAML takes for a blank. */
export function decodeLines(bytes: Uint8Array): string {
  return decodeText(bytes).replace(/\r\n?/g, '\n')
}

/** A `---` at the end begins a second, empty document, which the YAML parser refuses. */
export const oneDocument = (yaml: string): string =>
  yaml.replace(/\n---(?: +#.*| *)(?:\n(?:--- |---$)? *(?:#.*)?)*(?![^])/m, '\n')

/** The message of the YAML parser with its place, and without the excerpt of the file, which may hold secrets. */
export function yamlProblem({ message }: Error): string {
  const [what = ''] = message.split(/:?\n/)
  return what.replace(/((?<=\S)[:;]|(?<=escape sequence)) .*?(?= at line \d+, column \d+$|$)/, '')
}

/**
 * PowerShell writes UTF-16. The first character of a file is ASCII, so in UTF-16 one of the first two bytes is zero.
 */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

/** The first line that is not valid. */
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
