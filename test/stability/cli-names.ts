/** What scripts use of the CLI, taken from the tables by which it parses its input and writes its output. */
import { commands } from '../../src/cli/commands/index.ts'
import { ACTIONS } from '../../src/cli/commands/job/job.ts'
import { oldFlags } from '../../src/cli/commands/serve/old-flags.ts'
import type { Setting } from '../../src/cli/config/setting.ts'
import { settings } from '../../src/cli/config/settings.ts'
import { leadershipVariables, variableOf } from '../../src/cli/config/variables.ts'
import { commandFields, routeFields } from '../../src/cli/json/fields.ts'
import type { Fields } from '../../src/cli/json/written.ts'
import { exitCode, exitCodeOf } from '../../src/cli/terminal/exit-codes.ts'
import { MandateError, mandateErrorCodes } from '../../src/errors.ts'
import { secretVariables } from '../../src/input/secrets.ts'

const EXPERIMENTAL: readonly Setting[] = [settings.compat, ...Object.values(oldFlags)]
export const isStable = (setting: Setting): boolean => !EXPERIMENTAL.includes(setting)

export function cliNames(): string[] {
  const ofCommands = commands
    .filter(({ group }) => group !== 'explore')
    .flatMap(({ usage, settings: own }) => {
      const command = usage.replace(/ [<[].*/, '')
      const ofSettings = own
        .filter(isStable)
        .flatMap(({ flag, variable = variableOf(flag) }) => [
          `flag ${command} ${flag.replace(/<.*>/, '<value>').replace(/\[.*\]/, '[value]')}`,
          ...(variable === null ? [] : [`variable ${variable}`]),
        ])
      return [`command ${command}`, ...ofSettings]
    })
  return [
    ...ofCommands,
    ...[...ACTIONS.keys()].map((action) => `command job ${action}`),
    ...[...leadershipVariables, ...secretVariables].map((name) => `variable ${name}`),
    ...Object.values(settings)
      .filter(isStable)
      .map(({ path }) => `configuration ${path}`),
    ...Object.values(exitCode).map((code) => `exit ${code}`),
    ...Object.entries(exitCode).map(([meaning, code]) => `exit-for ${meaning} ${code}`),
    ...mandateErrorCodes.map((code) => `exit-for ${code} ${exitCodeOf(new MandateError(code, '', {}))}`),
    ...Object.entries({ ...commandFields, ...routeFields }).flatMap(([name, fields]) =>
      pathsIn(fields).map((path) => `json ${name} ${path}`),
    ),
  ]
}

function pathsIn(fields: Fields, parent = ''): string[] {
  return Object.entries(fields).flatMap(([name, inner]) => [
    `${parent}.${name}`,
    ...(inner === true ? [] : pathsIn(inner, `${parent}.${name}`)),
  ])
}
