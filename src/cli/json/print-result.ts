import { version } from '../../version.ts'
import { printJson } from '../terminal/streams.ts'
import { commandFields } from './fields.ts'
import { written } from './written.ts'

type Command = keyof typeof commandFields

/** Prints the result of a stable command as one line of JSON. A field whose value is undefined is left out. */
export function printResult<Name extends Command>(
  command: Name,
  result: Readonly<Record<keyof (typeof commandFields)[Name], unknown>>,
): 'written' | 'closed' {
  return printJson(command, version, written(commandFields[command], result))
}
