/** `names.txt` says that a JSON field is a number. These tests check its unit, in what real commands write. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import { local } from '../../src/backends/local.ts'
import { commandFields, routeFields } from '../../src/cli/json/fields.ts'
import { freePorts } from '../../src/system/free-ports.ts'
import { Stage, until } from '../cli/processes.ts'
import { untilAborted } from './until-aborted.ts'

const IS_TIME = /\.(at|since|\w+At|tick|\w+Tick)$/
/** A peer's `lastHeardMs` and `lastWriteMs` are too short to tell their unit. */
const IS_DURATION = /\.(?!last)\w+Ms$/
/** Every duration below is longer than the first and shorter than the second, so it would fit in no other unit. */
const [SHORTEST_MS, LONGEST_MS] = [500, 900_000]
const DAY_MS = 86_400_000
const TOKEN = 'the-token-of-an-operator-in-this-test'

function numbersIn(value: unknown, path: string): (readonly [string, number])[] {
  if (typeof value === 'number') return [[path, value]]
  if (Array.isArray(value)) return value.flatMap((item) => numbersIn(item, path))
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, inner]) => numbersIn(inner, `${path}.${name}`))
}

async function startApplication(folder: string): Promise<void> {
  const shop = createMandate({
    name: 'shop',
    backend: local({ folder, leaseMs: 60_000, logger: false }),
    drainMs: 0,
    logger: false,
  })
  onTestFinished(() => shop.close())
  shop.loop('relay', untilAborted)
  shop.cron('export', '0 0 * * *', untilAborted, { timeoutMs: LONGEST_MS })
  shop.cron('report', '0 0 * * *', () => sleep(SHORTEST_MS + 100))
  await shop.trigger('export')
  await shop.trigger('report', { wait: true })
  await shop.pause('report')
}

/** The name of each command or route, with what it has written. */
async function results(): Promise<[string, unknown][]> {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const folder = join(stage.folder, 'elections')
  stage.env = {
    MANDATE_BACKEND: `local://${folder}?lease=60s`,
    MANDATE_DRAIN_FOLDER: join(stage.folder, 'drain'),
    MANDATE_HTTP_OPERATOR_TOKEN_FILE: join(stage.folder, 'token'),
  }
  writeFileSync(join(stage.folder, 'token'), TOKEN, { mode: 0o600 })
  const written: [string, unknown][] = []
  async function run(line: string): Promise<void> {
    const [command = '', ...rest] = line.split(' ')
    const process = stage.start([command, ...rest, '--json'])
    await until(
      () => process.stdout.includes('\n'),
      line,
      () => process.stderr,
    )
    written.push([command, JSON.parse(process.stdout.split('\n')[0]!)])
  }

  const cluster = `--backend raft://a@127.0.0.1:${(await freePorts(1))[0]}`
  const voter = `${cluster} --self a --data a --lease 10s`
  await Promise.all([startApplication(folder), run(`serve billing ${voter} --http 127.0.0.1:0`)])
  const { url } = written[0]![1] as { url: string }
  const headers = { authorization: `Bearer ${TOKEN}`, 'x-requested-with': 'test' }
  const ask = (path: string, method = 'GET') => fetch(new URL(path, url), { method, headers })
  await expect.poll(async () => (await ask('/leader')).ok).toBe(true)
  written.push(['/leader', await (await ask('/leader')).json()])
  const ofCluster = [
    'leader billing',
    'observe billing',
    'members',
    'status billing',
    'transfer vacant --to b',
    'resign vacant',
  ]
  for (const line of ['status shop', 'job show shop report', 'doctor']) await run(line)
  for (const line of ofCluster) await run(`${line} ${cluster}`)
  const resigned = await ask('/v1/resign?election=billing', 'POST')
  written.push(['/v1/resign', await resigned.json()])
  await run('drain')
  await run('undrain')
  return written
}

it('times are in ms since 1970, and durations in ms', async () => {
  const numbers = (await results()).flatMap(([name, result]) => numbersIn(result, `${name} `))
  const isWrong = ([path, value]: readonly [string, number]): boolean =>
    IS_TIME.test(path)
      ? Math.abs(value - Date.now()) > 2 * DAY_MS
      : IS_DURATION.test(path) && (value < SHORTEST_MS || value > LONGEST_MS)
  expect(numbers.filter(isWrong)).toEqual([])

  const stamped = Object.entries({ ...commandFields, ...routeFields }).filter(([, fields]) => 'at' in fields)
  const expected = [
    ...stamped.map(([name]) => `${name} .at`),
    'status .jobs.timeoutAt',
    'status .elections.heldMs',
    'job .job.history.durationMs',
    '/leader .candidate.validForMs',
  ]
  expect([...new Set(expected).difference(new Set(numbers.map(([path]) => path)))]).toEqual([])
})
