/** The branches that the library takes on Windows. `scripts/smoke.mjs` tries them there. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { bully } from '../../src/backends/bully.ts'
import { paxos } from '../../src/backends/paxos.ts'
import { raft } from '../../src/backends/raft.ts'
import { createElection } from '../../src/index.ts'
import { flushFolder } from '../../src/system/files/flush.ts'
import { syncFolder } from '../../src/system/files/make-folders.ts'
import { pretendPlatform } from '../support/platform.ts'

const ADDRESS = '127.0.0.1:7401'
const peer = { self: 'a', peers: { a: ADDRESS } }

beforeEach(() => pretendPlatform('win32'))

it.each([
  ['raft', (dataDir: string) => raft({ ...peer, dataDir })],
  ['paxos', (dataDir: string) => paxos({ ...peer, dataDir })],
  ['bully', (dataDir: string) => bully({ ...peer, dataDir })],
  [
    'discovery',
    (dataDir: string) =>
      raft({ discover: [ADDRESS], expect: 1, bootstrap: 'auto', listen: ADDRESS, dataDir }),
  ],
])('a peer of %s refuses to start, and names WSL', async (_, create) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'mandate-windows-'))
  const backend = create(dataDir)
  onTestFinished(() => backend.close().finally(() => rmSync(dataDir, { recursive: true })))
  const leading = createElection({ name: 'billing', backend, logger: false }).lead(() => undefined)
  await expect(leading).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining('WSL') as string,
  })
})

it('a folder is not opened for a flush', async () => {
  expect(() => syncFolder('/no/such/folder')).not.toThrow()
  await expect(flushFolder('/no/such/folder')).resolves.toBeUndefined()
})
