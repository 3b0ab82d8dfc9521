/** Characters that could break a line, a terminal or a document. */

/** Characters below the space, and DEL. */
const controls = /(?![\u0080-\u009F])\p{Cc}/u

export function holdsControl(text: string): boolean {
  return controls.test(text)
}

/** All control characters, separators of lines, and characters that change the direction of text. */
const unprintable = /[\p{Cc}\u2028\u2029\u202A-\u202E\u2066-\u2069]/gu
const shortEscapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

/** Text of other programs in one line, which cannot control a terminal: `\n`, `\x1b` and `\u202e` are written out. */
export function printable(text: string): string {
  return text.replace(unprintable, (character) => {
    const code = character.charCodeAt(0).toString(16)
    return shortEscapes[character] ?? (code.length > 2 ? `\\u${code}` : `\\x${code.padStart(2, '0')}`)
  })
}

/** The start of a server's answer, such as the error page of a proxy, for a message. */
export function excerpt(text: string, lengthMax: number): string {
  return printable(text.trim().replace(/\s+/g, ' ').slice(0, lengthMax))
}

/** JSON that cannot control a terminal. `JSON.stringify` leaves some of these characters as they are. */
export function printableJson(value: object): string {
  return JSON.stringify(value).replace(
    unprintable,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}
