import pino from 'pino'
import { expect, onTestFinished, test } from 'vitest'
import type { ElectionLogger } from '../../src/index.ts'
import { memory } from '../../src/backends/memory.ts'
import { createElection } from '../../src/index.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'

const WARN = 40

function pinoLines() {
  const lines: Record<string, unknown>[] = []
  const write = (line: string): void => void lines.push(JSON.parse(line) as Record<string, unknown>)
  return { lines, logger: pino({ base: null, timestamp: false }, { write }) }
}

function closedLater<T extends { close(): Promise<void> }>(opened: T): T {
  onTestFinished(() => opened.close())
  return opened
}

const refused = (): Promise<never> => Promise.reject(Object.assign(new Error('refused'), { code: 'EPIPE' }))

test.each(['jobs', 'backend'])(
  'a failed run names its job, tick, attempt and code to the logger of the %s',
  async (owner) => {
    const { lines, logger } = pinoLines()
    const backend = closedLater(memory(owner === 'backend' ? { logger } : {}))
    const shop = closedLater(createJobs({ name: 'shop', backend, ...(owner === 'jobs' && { logger }) }))
    shop.every('report', 1e12, refused)
    await expect.poll(() => lines.at(-1)?.['level'], { timeout: 30_000 }).toBe(WARN)
    const tick = new Date((await shop.last('report'))?.tick ?? 1e12).toISOString()
    const fields = { election: 'shop', job: 'report', tick, attempt: 1 }
    expect(lines).toMatchObject([...(owner === 'jobs' ? [fields] : []), { ...fields, code: 'EPIPE' }])
  },
)

test('a failed key is named with its spread', async () => {
  const { lines, logger } = pinoLines()
  const backend = closedLater(memory())
  const spread = closedLater(createSpread({ name: 'tenants', backend, logger }))
  spread.setKeys(['acme'])
  void spread.lead(refused)
  await expect
    .poll(() => lines.find(({ level }) => level === WARN), { timeout: 30_000 })
    .toMatchObject({ election: 'tenants', key: 'acme', attempt: 1, code: 'EPIPE' })
  expect(lines.every(({ election }) => election === 'tenants')).toBe(true)
})

test("a backend that borrows an election's logger does not blame that election", async () => {
  const { lines, logger } = pinoLines()
  const backend = closedLater(memory())
  createElection({ name: 'billing', backend, logger })
  backend.env.report({ during: 'renewal', error: new Error('no answer') })
  expect(lines).toEqual([{ level: WARN, msg: 'renewal: no answer' }])
})

test.each([
  ['returns nothing', (): void => undefined],
  ['expects a name', (name: string): string => name.trim()],
])('a logger whose child() %s gets its lines all the same', async (_, child) => {
  const lines: string[] = []
  const write = (line: string): void => void lines.push(line)
  const logger: ElectionLogger = Object.assign({ info: write, warn: write }, { child })
  const backend = closedLater(memory())
  await createElection({ name: 'billing', backend, logger }).campaign()
  expect(lines).toEqual([expect.stringContaining("leads election 'billing'")])
})
