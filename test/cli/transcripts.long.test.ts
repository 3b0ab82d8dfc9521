/**
 * Keeps the wording of each command in one reviewed file. The test runs the `$ mandate` lines of a transcript, and
 * compares their output and exit codes with the rest of it. `--update` rewrites the transcripts.
 */
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { commands } from '../../src/cli/commands/index.ts'
import { Stage } from './processes.ts'

const folder = join(import.meta.dirname, 'transcripts')
const names = readdirSync(folder)
const PROMPT = '$ mandate '

/** A loopback address that refuses connections. Transcripts call it `DOWN`. */
async function closedAddress(): Promise<string> {
  const server = createServer()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return `127.0.0.1:${port}`
}

/** Removes what depends on the machine: its own checks, durations, ids, and therefore the widths of tables. */
function withoutMachine(output: string): string {
  return output
    .replaceAll(/^(drain|time zones|clock|descriptors) .*\n/gm, '')
    .replaceAll(/ in \d+ ms/g, ' in N ms')
    .replaceAll(/(?<=cluster )[\da-f]{16}/g, 'ID')
    .replaceAll(/(?<=\S) {2,}/g, '  ')
    .replaceAll(/ +$/gm, '')
}

it('every command has a transcript', () => {
  expect(names.toSorted()).toEqual(commands.map(({ usage }) => `${usage.split(' ')[0]}.txt`).toSorted())
})

it.each(names)('%s', async (name) => {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const path = join(folder, name)
  const down = await closedAddress()
  const lines = readFileSync(path, 'utf8').split('\n')
  const blocks: string[] = []
  for (const line of lines.filter((each) => each.startsWith(PROMPT))) {
    const args = line
      .slice(PROMPT.length)
      .split(' ')
      .map((word) => word.replaceAll('DOWN', down).replaceAll('HERE', stage.folder))
    const { code, stdout, stderr } = await stage.finish(args, {
      MANDATE_DRAIN_FOLDER: join(stage.folder, 'drain'),
    })
    const output = (stdout + stderr).replaceAll(down, 'DOWN').replaceAll(stage.folder, 'HERE')
    blocks.push(`${line}\n${withoutMachine(output)}[exit ${code}]\n`)
  }
  await expect(blocks.join('\n')).toMatchFileSnapshot(path)
})
