/** Checks the data directory of a peer: its free space, the speed of its disk, and the log in it. */
import { existsSync } from 'node:fs'
import { access, constants, mkdtempDisposable, open, readdir, statfs } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import { flush } from '../../../system/files/flush.ts'
import { durableFile } from '../../../embedded/cluster/log/durable-file.ts'
import { missingBytes, readMark } from '../../../embedded/cluster/log/durable-mark.ts'
import { foreignFolder, type FolderOwner } from '../../../embedded/cluster/log/foreign-folder.ts'
import { readLog } from '../../../embedded/cluster/log/log-recovery.ts'
import { checkNoReplicaIn, readReplicaFile } from '../../../embedded/cluster/log/replica-folder.ts'
import { readMemos } from '../../../embedded/cluster/wire/memos.ts'
import { messageOf } from '../../../errors.ts'
import type { EmbeddedDescription } from '../../../url/description.ts'
import { bad, failed, good, type Check } from '../../reporting/check.ts'
import { idOf } from '../cluster-identity.ts'

const lostDisk = 'check the disk; see "A lost disk" in docs/backends/raft.md'
/** Enough space to replace a log at its default size limit with a snapshot. */
const FREE_MIN_MIB = 512
const WRITES = 20

/** Empty for a process without a data directory. `running` has the ids of the peers that answer. */
export async function dataDirectoryChecks(
  description: EmbeddedDescription,
  backend: Backend<Guarantee>,
  { heartbeatMs, running }: { readonly heartbeatMs: number; readonly running: readonly string[] },
): Promise<readonly Check[]> {
  const { dataDir, discover, self } = description
  if (dataDir === undefined) return []
  // The id of an unnamed cluster begins with `~`, but the log stores it without that prefix.
  const cluster = String(Reflect.get(backend, 'clusterId')).replace(/^~/, '')
  const mayBe = (other: string): boolean => idOf(description).mayBe(other)
  const owner = discover === undefined && self !== undefined ? { cluster, peer: self, mayBe } : undefined
  const checks = [
    await diskSpace(dataDir),
    await fsyncTime(dataDir, heartbeatMs),
    await storedLog(dataDir, owner, running),
  ]
  return checks.filter((check) => check !== undefined)
}

async function diskSpace(dataDir: string): Promise<Check> {
  const { bavail, bsize } = await statfs(existing(dataDir))
  const freeMib = Math.floor((bavail * bsize) / 1024 / 1024)
  const found = `${freeMib} MiB are free for ${dataDir}`
  if (freeMib >= FREE_MIN_MIB) return good('disk', found)
  return bad('disk', found, `free ${FREE_MIN_MIB} MiB or more: a peer stops when its disk is full`)
}

/**
 * Checks the stored log. It only reads, so the peer may be running. A log that cannot be opened is reported by
 * `fsyncTime`. `owner` is undefined for a replica that uses `discover`.
 */
export async function storedLog(
  dataDir: string,
  owner?: FolderOwner & { mayBe?(cluster: string): boolean },
  running: readonly string[] = [],
): Promise<Check | undefined> {
  let hadLog = false
  try {
    if (owner === undefined) hadLog = readReplicaFile(dataDir)?.hasLog === true
    else checkNoReplicaIn(dataDir)
  } catch (error) {
    return failed('data', error)
  }
  // A replica that uses `discover` keeps its log in a subdirectory named after its cluster.
  const names = await readdir(dataDir).catch((error: unknown) =>
    (error as NodeJS.ErrnoException).code === 'EACCES' ? undefined : [],
  )
  if (names === undefined)
    return bad('data', `${dataDir} cannot be read (EACCES)`, 'run this as the user of the peer')
  const logs = ['', ...names.filter((name) => name.startsWith('cluster-'))].map((name) =>
    join(dataDir, name, 'log'),
  )
  const path = logs.find((each) => existsSync(each) || readMark(each) !== undefined) ?? ''
  if (path === '' && owner !== undefined && running.includes(owner.peer)) {
    const fix = 'pass the directory with which that peer was started; if it was deleted, restart the peer'
    return bad('data', `${dataDir} has no log, although peer '${owner.peer}' runs`, fix)
  }
  if (path === '' && hadLog) return bad('data', `the log in ${dataDir} was deleted`, lostDisk)
  if (path === '')
    return good('data', `${dataDir} has no log: that is expected only before the first start of its peer`)
  const mark = readMark(path)
  if (mark !== undefined && !existsSync(path)) return bad('data', `${path} was deleted`, lostDisk)
  await using file = await open(path).catch(() => undefined)
  if (file === undefined) return undefined
  try {
    const contents = await readLog(file.fd, path)
    // A running peer may have compacted its log since the mark was read, so the mark is read again.
    const missing = Math.min(missingBytes(mark, contents), missingBytes(readMark(path), contents))
    if (missing > 0) return bad('data', `${path} was truncated: its last ${missing} bytes are lost`, lostDisk)
    const [first] = contents.records
    if (first?.type !== 'identity') return bad('data', `${path} is not the log of a peer`, lostDisk)
    const isOfCluster = first.cluster === owner?.cluster || owner?.mayBe?.(first.cluster) === true
    if (owner !== undefined && (first.peer !== owner.peer || !isOfCluster))
      return failed('data', foreignFolder(dataDir, first, owner))
    return damagedMemos(join(dirname(path), 'memos')) ?? good('data', `${path} is intact`)
  } catch (error) {
    return failed('data', error)
  }
}

function damagedMemos(path: string): Check | undefined {
  try {
    readMemos(durableFile(path))
    return undefined
  } catch (error) {
    const fix = 'check the disk; you may delete the file, or the next tick of a schedule replaces it'
    return bad('data', `${path} cannot be read: ${messageOf(error)}`, fix)
  }
}

/** A peer replies only once its write is durable, so a write must take less time than a heartbeat. */
async function fsyncTime(dataDir: string, heartbeatMs: number): Promise<Check> {
  let durations: readonly number[]
  try {
    // If the peer was ever started with sudo, the log belongs to root.
    const log = join(dataDir, 'log')
    if (existsSync(log)) await access(log, constants.R_OK | constants.W_OK)
    durations = await timeWrites(existing(dataDir))
  } catch (error) {
    const isFull = (error as NodeJS.ErrnoException).code === 'ENOSPC'
    return failed(
      'fsync',
      error,
      isFull ? 'free some space' : `let this user write to ${dataDir} and its files`,
    )
  }
  const medianMs = durations.toSorted((a, b) => a - b)[WRITES / 2] ?? 0
  const longest = Math.max(...durations).toFixed(1)
  const found = `a write takes ${medianMs.toFixed(1)} ms, ${longest} ms at most; the heartbeat is ${heartbeatMs} ms`
  if (medianMs < heartbeatMs / 2) return good('fsync', found)
  return bad('fsync', found, 'use a faster disk, or timing=calm on all peers')
}

async function timeWrites(folder: string): Promise<readonly number[]> {
  await using own = await mkdtempDisposable(join(folder, '.mandate-doctor-'))
  await using file = await open(join(own.path, 'log'), 'w')
  const durations: number[] = []
  while (durations.length < WRITES) {
    const startMs = performance.now()
    await file.write(Buffer.alloc(512))
    await flush(file, 'datasync')
    durations.push(performance.now() - startMs)
  }
  return durations
}

/** Returns the directory itself, or its nearest existing ancestor. */
function existing(path: string): string {
  return existsSync(path) ? path : existing(dirname(path))
}
