/** Which logger gets a background failure. */
import { Logger } from '@nestjs/common'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { memory } from '../../src/backends/memory.ts'
import { createElection, type Backend, type ElectionOptions } from '../../src/index.ts'
import { backendFromUrl } from '../../src/url/index.ts'

const error = Object.assign(new Error('SMTP timeout'), { code: 'ETIMEDOUT' })
const line = expect.stringMatching(
  /election 'billing'.*: SMTP timeout \[ETIMEDOUT\]\nError: SMTP timeout\n +at /,
)
const recorder = () => ({ info: vi.fn(), warn: vi.fn() })

beforeEach(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined))
afterEach(() => void vi.restoreAllMocks())

/** Leads once, with a callback that throws at the end. */
async function fail(backend: Backend, logger?: ElectionOptions['logger']): Promise<void> {
  const election = createElection({ name: 'billing', backend, logger })
  await new Promise((onElected) => void election.start({ onElected, onLost: () => Promise.reject(error) }))
  await election.close()
}

it("the backend's logger gets the error, its code and its stack", async () => {
  const logger = recorder()
  await fail(memory({ logger }))
  expect(logger.warn.mock.calls).toEqual([[line]])
  expect(process.emitWarning).not.toHaveBeenCalled()
})

it("an election's logger comes before that of the backend, also of one from a URL", async () => {
  const [ofBackend, ofElection] = [recorder(), recorder()]
  await fail(await backendFromUrl('memory://', { logger: ofBackend }), ofElection)
  expect(ofElection.warn.mock.calls).toEqual([[line]])
  expect(ofBackend.warn).not.toHaveBeenCalledWith(line)
})

it('a backend without a logger borrows that of an election', async () => {
  const [backend, logger] = [memory(), recorder()]
  await createElection({ name: 'billing', backend, logger }).close()
  backend.env.report({ during: 'renewal', error })
  expect(logger.warn.mock.calls).toEqual([['renewal: SMTP timeout [ETIMEDOUT]']])
})

it('listeners for warnings hear what the logger gets, and Node.js does not print it', async () => {
  const heard: Error[] = []
  const onWarning = (warning: Error): void => void heard.push(warning)
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  process.on('warning', onWarning)
  onTestFinished(() => void process.off('warning', onWarning))
  await fail(memory(), recorder())
  await expect.poll(() => heard).toMatchObject([{ name: 'MandateWarning', code: 'ETIMEDOUT' }])
  expect([...printed.mock.calls, ...written.mock.calls]).toEqual([])
})

it('onBackgroundFailure gets every failure, and the logger none', async () => {
  const [onBackgroundFailure, logger] = [vi.fn(), recorder()]
  const backend = memory({ logger, onBackgroundFailure })
  await fail(backend, logger)
  await fail(backend, logger)
  expect(onBackgroundFailure.mock.calls).toMatchObject([[{ error }], [{ error }]])
  expect(logger.warn).not.toHaveBeenCalled()
})

it("accepts NestJS's Logger", async () => {
  const logger = new Logger('Billing')
  const [log, warn] = (['log', 'warn'] as const).map((level) => vi.spyOn(logger, level).mockReturnValue())
  await fail(memory(), logger)
  expect(log).toHaveBeenCalledWith(expect.stringContaining("leads election 'billing'"))
  expect(warn).toHaveBeenCalledWith(line)
})
