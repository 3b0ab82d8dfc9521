/**
 * The settings that a configuration file can contain. Flags, variables, files and `config print` all use this table.
 */
import { hidden, isSecretName } from '../../input/secrets.ts'
import type { Exclusivity, Metadata } from '../../contract/backend.ts'
import { serveSettings } from './http-settings.ts'
import type { ServeSettingValues } from './http-settings.ts'
import {
  count,
  duration,
  oneOf,
  parseId,
  parseMetadata,
  parsePairs,
  parsePriority,
  readMetadata,
  toggle,
} from './setting.ts'
import type { FileSetting } from './setting.ts'

export type OnLoss = 'campaign' | 'exit'
export type RestartPolicy = 'always' | 'on-failure' | 'never'
export type LogFormat = 'pretty' | 'json'
export type LogLevel = 'info' | 'warn' | 'error'

export interface SettingValues extends ServeSettingValues {
  readonly id: string | undefined
  readonly priority: number
  readonly metadata: Metadata
  readonly exclusivity: Exclusivity
  readonly lease: number | undefined
  readonly grace: number
  readonly wait: number | undefined
  readonly oncePer: number | undefined
  readonly onLoss: OnLoss
  readonly restart: RestartPolicy
  readonly shell: boolean
  readonly killSignal: NodeJS.Signals
  readonly health: string | undefined
  readonly healthInterval: number
  readonly healthTimeout: number
  readonly healthFailures: number
  readonly healthSuccesses: number
  readonly logLevel: LogLevel
  readonly logFormat: LogFormat
}

export type SettingKey = keyof SettingValues

/** Signals that a program can handle. KILL and STOP cannot ask it to stop. */
const killSignals = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'] as const

export const settings: { readonly [Key in SettingKey]: FileSetting<SettingValues[Key]> } = {
  id: {
    flag: '--id <id>',
    help: "this candidate's id (default: the peer's own id, elsewhere host name and chance)",
    // `run` sets MANDATE_ID for its command, which may be another `run` with an id of its own.
    variable: 'MANDATE_CANDIDATE_ID',
    path: 'candidate.id',
    parse: parseId,
    show: (id) => id,
  },
  priority: {
    flag: '--priority <number>',
    help: 'higher leads first among those who wait; no effect on stores',
    path: 'candidate.priority',
    fallback: 0,
    parse: parsePriority,
    parseFileValue: parsePriority,
    show: String,
  },
  metadata: {
    flag: '--metadata <k=v>',
    help: 'a fact others read, such as an address; repeatable',
    path: 'candidate.metadata',
    fallback: {},
    parse: parseMetadata,
    parseParts: parsePairs,
    parseFileValue: readMetadata,
    show: (metadata) =>
      Object.entries(metadata)
        .map(([key, value]) => `${key}=${isSecretName(key) ? hidden : value}`)
        .join(','),
  },
  exclusivity: {
    flag: '--exclusivity <mode>',
    help: 'time: never two at once; token: takeover in milliseconds, the resource checks the token',
    path: 'exclusivity',
    fallback: 'time',
    ...oneOf('exclusivity', ['time', 'token']),
  },
  lease: {
    flag: '--lease <duration>',
    help: 'how long a silent leader is waited for (run: 3s; databases, local, calm clients: 10s; longer if --grace needs it)',
    path: 'lease',
    ...duration,
  },
  grace: {
    flag: '--grace <duration>',
    help: 'between asking the command to stop and killing it',
    path: 'run.grace',
    fallback: 1000,
    ...duration,
  },
  wait: {
    flag: '--wait <duration>',
    help: 'give up with exit code 75 when not elected by then; 0s tries once',
    path: 'run.wait',
    ...duration,
  },
  oncePer: {
    flag: '--once-per <duration>',
    help: 'for cron: exit with 0 if any host has started the command within this period',
    path: 'run.oncePer',
    ...duration,
  },
  onLoss: {
    flag: '--on-loss <what>',
    help: 'campaign: stop the command and campaign again; exit: end with 79',
    path: 'run.onLoss',
    fallback: 'campaign',
    ...oneOf('on-loss', ['campaign', 'exit']),
  },
  restart: {
    flag: '--restart <when>',
    help: 'start a command that ended again while still leading: always, on-failure or never',
    path: 'run.restart',
    fallback: 'never',
    ...oneOf('restart', ['always', 'on-failure', 'never']),
  },
  shell: {
    flag: '--shell',
    help: 'give the command to /bin/sh -c',
    path: 'run.shell',
    ...toggle,
  },
  killSignal: {
    flag: '--kill-signal <signal>',
    help: 'what asks the command to stop',
    path: 'run.killSignal',
    fallback: 'SIGTERM',
    ...oneOf('kill-signal', killSignals),
  },
  health: {
    flag: '--health <command>',
    help: 'a shell command; while it fails, this candidate does not campaign, and hands over what it leads',
    path: 'health.command',
    parse: (text) =>
      text.trim() === '' ? { ok: false, problem: 'the health command is empty' } : { ok: true, value: text },
    // Each program has its own way to take a password: `-px`, `SSHPASS=x`, `admin:x@host`, `?key=x`, `auth x`.
    show: (command) => command.replace(/(?<!\S)(-|\S*[=@?'"]|(auth|login|password)\s).*/is, hidden),
  },
  healthInterval: {
    flag: '--health-interval <duration>',
    help: 'between two health checks',
    path: 'health.interval',
    fallback: 2000,
    ...duration,
  },
  healthTimeout: {
    flag: '--health-timeout <duration>',
    help: 'a health check that takes longer is killed, and failed',
    path: 'health.timeout',
    fallback: 1000,
    ...duration,
  },
  healthFailures: {
    flag: '--health-failures <count>',
    help: 'so many failed checks in a row count as unhealthy',
    path: 'health.failures',
    fallback: 3,
    ...count,
  },
  healthSuccesses: {
    flag: '--health-successes <count>',
    help: 'so many good checks in a row count as healthy again',
    path: 'health.successes',
    fallback: 2,
    ...count,
  },
  logLevel: {
    flag: '--log-level <level>',
    help: 'info, warn or error',
    path: 'log.level',
    fallback: 'info',
    ...oneOf('log-level', ['info', 'warn', 'error']),
  },
  logFormat: {
    flag: '--log-format <format>',
    help: 'pretty or json, on stderr',
    path: 'log.format',
    fallback: 'pretty',
    ...oneOf('log-format', ['pretty', 'json']),
  },
  ...serveSettings,
}

export const settingKeys = Object.keys(settings) as readonly SettingKey[]
