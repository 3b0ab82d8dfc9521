/** The settings of `demo`, `playground` and `key`. They are separate so that `--help` does not load the commands. */
import { anyText, oneOf, wholeNumber, type SettingTable } from '../config/setting.ts'
import { playgroundAddress } from './playground-address.ts'
import { PORT_MAX } from '../../input/address.ts'

export const demoSettings = {
  exclusivity: {
    flag: '--exclusivity <mode>',
    help: 'time, token or both; live, both means time',
    fallback: 'both',
    ...oneOf('exclusivity', ['both', 'time', 'token']),
  },
  timing: {
    flag: '--timing <preset>',
    help: 'fast or default',
    fallback: 'fast',
    ...oneOf('timing', ['fast', 'default']),
  },
  peers: { flag: '--peers <count>', help: '3 or 5', fallback: '3', ...oneOf('peers', ['3', '5']) },
  raw: { flag: '--raw <file>', help: 'write every event of every process there, as NDJSON', ...anyText },
} satisfies SettingTable

export const playgroundSettings = {
  port: {
    flag: '--port <number>',
    help: 'where it listens on this machine; 0: any free port',
    fallback: playgroundAddress.port,
    ...wholeNumber(0, PORT_MAX),
  },
} satisfies SettingTable

export const keySettings = {
  secretFile: { flag: '--secret-file <file>', help: 'the secret of the cluster', ...anyText },
  name: {
    flag: '--name <name>',
    help: 'of the process that gets the key; two names make two keys',
    ...anyText,
  },
} satisfies SettingTable
