/** Command lines that `run` starts, although they do something else than most users expect. */
import type { CommandLine } from './guard-protocol.ts'

const LOGIN_WARNING =
  'a login by su or runuser leaves the process group and clears the environment, so the command cannot be killed ' +
  'and may run twice: change the user with setpriv, or with runuser -u USER --'

export function commandWarnings(command: CommandLine): readonly string[] {
  const line = [command.file, ...command.args].join(' ')
  const logsIn = /(^|[\s/])(su|runuser)( (?!-c |--? )\S+)* (-|-l|-lc|--login) /.test(line)
  return [...changedTexts(command), ...(logsIn ? [LOGIN_WARNING] : [])]
}

/** Node reads arguments and variables as UTF-8, and puts U+FFFD in place of other bytes. */
function changedTexts({ args, env }: CommandLine): readonly string[] {
  const isChanged = (text: string): boolean => text.includes('\ufffd')
  return [
    ...(args.some(isChanged) ? ['an argument'] : []),
    ...Object.entries(env).flatMap(([name, value]) => (isChanged(value) ? [`the variable ${name}`] : [])),
  ].map(
    (what) =>
      `${what} is not UTF-8, so the command gets other bytes: put the value into a script, and run that`,
  )
}
