// What a frame of the playground costs with seven peers, in headless chromium (`npm run bench frames`).
// Processor time of the page is compared, because the frames in a second depend on what else the machine does.
import { spawn } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { fail, load, markdownTable, readOptions, round, sleep } from '../harness/figures.mjs'

const usage = `npm run --silent bench -- frames [options]
  --seconds N    for each row (default: 8)
  --profile FILE writes a processor profile of the second row, which the developer tools open`
const text = { type: 'string' }
const values = readOptions({ seconds: text, profile: text, help: { type: 'boolean' } }, usage)
const WARM_UP_MS = 2000
const seconds = Number(values.seconds ?? 8)
if (!(seconds > 0)) fail(`--seconds is ${values.seconds}: give a number above 0`)

const rows = [
  { name: 'standing still', isStill: true },
  { name: 'slow, with messages', speed: '-1.2' },
  { name: 'real time', speed: '0' },
  { name: 'two engines, slow', speed: '-1.2', beside: 'bully' },
]
const chromiumPath = ['/usr/bin/chromium', process.env.CHROMIUM ?? ''].find((path) => existsSync(path))
if (chromiumPath === undefined) fail('no browser: apt-get install chromium, or set CHROMIUM')

const program = fileURLToPath(new URL('../../bin/mandate.js', import.meta.url))
const server = spawn(process.execPath, [program, 'playground', '--port', '0', '--json'])
const [line] = await once(server.stdout, 'data')
const { url } = JSON.parse(line)
const browser = await chromium.launch({ executablePath: chromiumPath, args: ['--no-sandbox'] })
const system = await browser.newBrowserCDPSession()
try {
  const table = []
  for (const row of rows) table.push(await measured(row))
  process.stdout.write(
    `${markdownTable(['seven peers', 'frames a second', 'ms a frame: browser', 'page', 'script', 'style', 'layout'], table)}\n`,
  )
  process.stdout.write(`load ${round(load(), 1)}\n`)
} finally {
  await browser.close()
  server.kill('SIGINT')
}

async function measured({ name, speed = '0', beside, isStill = false }) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } })
  await page.goto(url)
  await page.getByRole('combobox', { name: 'Peers' }).selectOption('7')
  if (beside !== undefined) await page.getByRole('combobox', { name: 'Beside it' }).selectOption(beside)
  await page.getByRole('slider', { name: /^Speed/ }).fill(speed)
  if (isStill) await page.getByRole('button', { name: 'Pause', exact: true }).click()
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.evaluate(() => {
    globalThis.frames = 0
    const count = () => {
      globalThis.frames++
      requestAnimationFrame(count)
    }
    requestAnimationFrame(count)
  })
  const isProfiled = values.profile !== undefined && name === rows[1].name
  if (isProfiled) {
    await session.send('Profiler.enable')
    await session.send('Profiler.start')
  }
  await sleep(WARM_UP_MS)
  const before = await figures(page, session)
  await sleep(seconds * 1000)
  const after = await figures(page, session)
  if (isProfiled) {
    const { profile } = await session.send('Profiler.stop')
    writeFileSync(values.profile, JSON.stringify(profile))
  }
  await page.close()
  const frames = after.frames - before.frames
  const perFrame = (key) => round((1000 * (after[key] - before[key])) / frames, 2)
  const rate = round(frames / ((after.atMs - before.atMs) / 1000), 0)
  return [
    name,
    rate,
    ...['browser', 'TaskDuration', 'ScriptDuration', 'RecalcStyleDuration', 'LayoutDuration'].map(perFrame),
  ]
}

async function figures(page, session) {
  const { metrics } = await session.send('Performance.getMetrics')
  const { processInfo } = await system.send('SystemInfo.getProcessInfo')
  const frames = await page.evaluate(() => globalThis.frames)
  return {
    frames,
    browser: processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0),
    atMs: performance.now(),
    ...Object.fromEntries(metrics.map((one) => [one.name, one.value])),
  }
}
