/** Settings that most commands have. */
import { anyText, toggle, type SettingTable } from './setting.ts'

export const commonSettings = {
  backend: {
    flag: '--backend <url>',
    help: 'what arbitrates, such as raft://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403',
    ...anyText,
  },
  self: { flag: '--self <id>', help: 'which peer of the backend this process is', ...anyText },
  data: { flag: '--data <folder>', help: "the folder of this peer's log", ...anyText },
  config: { flag: '--config <file>', help: 'a YAML or JSON file with settings', ...anyText },
  json: { flag: '--json', help: 'answer on stdout in JSON', ...toggle },
} satisfies SettingTable
