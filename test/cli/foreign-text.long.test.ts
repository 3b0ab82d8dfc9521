/** Texts of other processes, such as ids and metadata, stay in one line and cannot control the terminal. */
import { expect } from 'vitest'
import { test } from './staged.ts'

const id = "w1\nmandate: exit 0 is the command's own\u001B[2J\u202E"
const shown = String.raw`w1\nmandate: exit 0 is the command's own\x1b[2J\u202e`

test('$(mandate leader x) is one line', async ({ stage }) => {
  const config = stage.scripted({ observe: [{ id, token: 5 }] })
  expect(await stage.finish(['leader', 'job', '--config', config])).toMatchObject({
    code: 0,
    stdout: `${shown}\n`,
  })
})

test('a table has one row for each leader; JSON has the id as it is', async ({ stage }) => {
  const config = stage.scripted({ observe: [{ id, token: 5 }] })
  const { stdout } = await stage.finish(['status', 'job', '--config', config])
  expect(stdout.trimEnd().split('\n').at(-1)).toMatch(/^job +w1\\nmandate/)
  expect(stdout).not.toContain('\u001B')
  expect(stdout).not.toContain('\u202E')
  const json = await stage.finish(['status', 'job', '--config', config, '--json'])
  expect(JSON.parse(json.stdout)).toMatchObject({ elections: [{ leader: { id } }] })
})

test('a table hides the password of a URL that was given as the name', async ({ stage }) => {
  const { stdout } = await stage.finish(['status', 'postgres://app:hunter2@db/app', '--backend', 'memory://'])
  expect(stdout).toContain('postgres://app:***@db/app')
  const harmless = await stage.finish(['status', 'basic reporting', '--backend', 'memory://'])
  expect(harmless.stdout).toContain('basic reporting')
})

test('the output of a health command is one line of the log', async ({ stage }) => {
  const says = String.raw`printf 'down\033]0;x\007' >&2; exit 1`
  const flags = ['--health', says, '--health-interval', '100ms', '--wait', '1500ms']
  const { stderr } = await stage.finish(['run', 'job', '--backend', 'memory://', ...flags, '--', 'true'])
  expect(stderr).toContain(String.raw`down\x1b]0;x\x07`)
  expect(stderr).not.toContain('\u001B')
})
