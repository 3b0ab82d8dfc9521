/** In a rolling deploy, the previous release meets the marks of MongoDB's guard among its sessions. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import type { mongodb } from '../../src/backends/mongodb.ts'
import { fenceOf } from '../../src/fencing/index.ts'
import type { createMandate } from '../../src/index.ts'
import { MongoServers } from '../servers/mongodb.ts'
import { PATIENTLY, replica } from '../servers/mongodb/guarded.ts'
import { built, previousVersion } from './releases.ts'

it('the previous release takes locks, sweeps and reports beside an open mark and a leftover one', async () => {
  const { folder } = await built(previousVersion)
  const core = (await import(join(folder, 'lib/index.js'))) as { createMandate: typeof createMandate }
  const entry = (await import(join(folder, 'lib/backends/mongodb.js'))) as { mongodb: typeof mongodb }
  const server = await MongoServers.replicaSet(1)
  onTestFinished(() => server.close())

  await using own = await replica(server.url, { prefix: 'mandate' })
  await using held = await own.shop.acquireLock('held', PATIENTLY)
  const open = await own.open(held, 'open')
  const stale = await own.shop.lock('seat', async (lock) => {
    await (await own.open(lock, 'aborted')).abortTransaction()
    return { ...fenceOf(lock) }
  })
  expect(await own.countMarks()).toBe(2)

  const failures: unknown[] = []
  const onBackgroundFailure = (failure: unknown): void => void failures.push(failure)
  const backend = entry.mongodb({ database: server.url, leaseMs: 60_000, onBackgroundFailure })
  const old = core.createMandate({ name: 'shop', backend, logger: false })
  expect(await old.tryLock('held', () => undefined)).toMatchObject({ ran: false })
  await old.lock('seat', async ({ token, tokenScope: scope, electionName: election }) => {
    expect(await own.carryOn(own.begin(), stale, 'stale')).toBe('LEADERSHIP_LOST')
    expect(await own.carryOn(own.begin(), { token, scope, election }, 'worker')).toBeUndefined()
  })
  const status = [join(folder, 'bin/mandate.js'), 'status', '--backend', server.url]
  expect((await promisify(execFile)(process.execPath, status)).stdout).toContain('held')
  // A closing session sweeps.
  await old.close()
  await backend.close()
  expect(failures).toEqual([])

  await open.commitTransaction()
  expect(await own.shop.lock('seat', own.buyers)).toEqual(['open', 'worker'])
  await expect.poll(own.countMarks).toBe(0)
}, 300_000)
