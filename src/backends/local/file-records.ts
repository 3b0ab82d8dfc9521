/**
 * The store of `local()` outside Linux. It needs only files and hard links: each write of a record creates the next
 * numbered file in `leases/ELECTION/`, and the highest number is the current one. Creating a link fails if its name
 * exists, so only one of several writers succeeds, and a process that freezes or dies holds no lock.
 */
import { randomUUID } from 'node:crypto'
import { link, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RecordStore } from '../../runtime/record-store/stored-records.ts'
import { folderFailure, placeOf, PRIVATE } from './folder.ts'

/** A file is deleted once this many newer ones exist, so that a concurrent listing still finds a recent one. */
const KEPT = 8

interface Newest {
  readonly number: number
  readonly text: string
  /** Includes the text, because the numbers start over if the folder is emptied. */
  readonly version: string
}

export function fileRecords(folder: string): RecordStore {
  const pathOf = (name: string): string => join(folder, placeOf('leases', name))
  const explain = (error: unknown): never => {
    throw folderFailure(error, folder)
  }
  return {
    // The scope leaves out the host name, which changes when a laptop joins another network.
    scope: `local:${folder}`,
    read: (name) => readNewest(pathOf(name)).catch(explain),
    write: (name, text, expected) => writeNext(pathOf(name), text, expected).catch(explain),
  }
}

async function readNewest(path: string): Promise<Newest | null> {
  const number = Math.max(0, ...(await numbersIn(path)))
  if (number === 0) return null
  const text = await readFile(join(path, String(number)), 'utf8')
  return { number, text, version: versionOf(number, text) }
}

async function writeNext(path: string, text: string, expected: string | null): Promise<string | null> {
  const newest = await readNewest(path)
  if ((newest?.version ?? null) !== expected) return null
  if (newest === null) await mkdir(path, { recursive: true, mode: PRIVATE })
  const number = (newest?.number ?? 0) + 1
  if (!(await create(join(path, String(number)), text))) return null
  const numbers = await numbersIn(path)
  // A writer that was paused may have reused the number of a deleted file. No reader will ever see that write.
  if (numbers.some((other) => other >= number + KEPT)) throw new Error('newer writes have overtaken this one')
  for (const old of numbers.filter((other) => other <= number - KEPT)) await discard(join(path, String(old)))
  return versionOf(number, text)
}

/**
 * Creates a file atomically, so that it is never incomplete, even after a power failure. Returns false if it already
 * exists.
 */
async function create(file: string, text: string): Promise<boolean> {
  const draft = `${file}.${randomUUID()}`
  try {
    await writeFile(draft, text, { flush: true })
    await link(draft, file)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  } finally {
    await discard(draft)
  }
}

async function numbersIn(path: string): Promise<readonly number[]> {
  try {
    return (await readdir(path)).filter((name) => /^\d+$/.test(name)).map(Number)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw error
  }
}

/** A leftover file does no harm, and Windows may refuse to delete one that another process has open. */
const discard = (file: string): Promise<void> => rm(file).catch(() => undefined)

const versionOf = (number: number, text: string): string => `${number} ${text}`
