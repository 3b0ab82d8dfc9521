import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { openReplicaFolder } from './replica-folder.ts'

it('refuses a file with a changed digit', async () => {
  const path = mkdtempSync(join(tmpdir(), 'mandate-replica-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const folder = await openReplicaFolder(path)
  folder.save({ storageId: 's', plan: null, isMember: false, longestLeaseMs: 0, highestToken: 3 })
  await folder.close()
  const file = join(path, 'replica.json')
  writeFileSync(file, readFileSync(file, 'utf8').replace(':3', ':1'))
  await expect(openReplicaFolder(path)).rejects.toMatchObject({ code: 'DATA_CORRUPT' })
})

it('does not advise to remove a directory whose file cannot be read', async () => {
  const path = mkdtempSync(join(tmpdir(), 'mandate-replica-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  mkdirSync(join(path, 'replica.json'))
  await expect(openReplicaFolder(path)).rejects.toThrow(/cannot be used \(EISDIR/)
})
