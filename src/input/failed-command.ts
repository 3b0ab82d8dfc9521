/**
 * Hides the arguments in the error of a failed command. Node.js writes `Command failed: `, the whole command line and
 * then the program's stderr, and no list of flags could tell which arguments are secret.
 */
import { hidden } from './secrets.ts'

const FAILED = 'Command failed: '

/** The line ends at a line break that is neither quoted nor escaped. execa adds the exit code to the same words. */
const failedCommand =
  /(Command failed(?: with (?:exit code \d+|E[A-Z]+))?: )\s*((?:[^\n'"\\]+|'[^']*'|"[^"]*"|\\\n|.)*)/g
/** A quote may be unclosed, because an earlier release has cut the text off. */
const shellWord = /(?:'[^']*'?|"[^"]*"?|`[^`]*`?|\$\([^)]*\)?|\\.|[^\s\\])+/g

/**
 * Keeps the name of each failed program in `text`, and its output. `errors` are those that the text was made of, which
 * may know where a script of several lines ends.
 */
export function hideArguments(text: string, errors: readonly unknown[] = []): string {
  return errors
    .flatMap((error) => commandOf(error) ?? [])
    .reduce((rest, line) => rest.replaceAll(FAILED + line, () => FAILED + programOf(line)), text)
    .replace(failedCommand, (_, start: string, line: string) => start + programOf(line))
}

function programOf(line: string): string {
  const words = line.match(shellWord) ?? []
  // Variables may precede the program, as in `PGPASSWORD=x pg_dump`.
  const program = words.find((word) => !word.includes('='))
  if (program === undefined) return words.length === 0 ? line : hidden
  return words.length === 1 ? program : `${program} ${hidden}`
}

/** The errors of `exec()` have the command in `cmd`. Those of `execSync()` only have the output that follows it. */
function commandOf(error: unknown): string | undefined {
  try {
    const { cmd, message, stderr } = error as Readonly<Record<string, unknown>>
    if (typeof cmd === 'string') return cmd
    if (typeof message !== 'string' || !message.startsWith(FAILED) || stderr === undefined) return undefined
    const output = typeof stderr === 'string' || Buffer.isBuffer(stderr) ? String(stderr) : ''
    if (output === '') return message.slice(FAILED.length)
    return message.endsWith(output) ? message.slice(FAILED.length, -output.length - 1) : undefined
  } catch {
    // Anything can be thrown, including null and objects whose getters throw.
    return undefined
  }
}
