/** One server in a folder of its own, with a port on loopback. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ServerProcess } from './server-process.ts'
import type { ServerCommand } from './server-process.ts'

/** The servers do not run as root. `nobody` owns no files, so they can do no harm. */
const NOBODY = 65_534
export const nobody = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {}

/** Lets the server write the folder and all that is in it. */
export function giveAway(folder: string): void {
  if (nobody.uid !== undefined) execFileSync('chown', ['-R', `${NOBODY}:${NOBODY}`, folder])
}

export function newFolder(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), `mandate-${name}-`))
  giveAway(folder)
  return folder
}

export interface LoneServerOptions extends ServerCommand {
  readonly name: string
  readonly folder: string
  readonly port: number
}

export abstract class LoneServer {
  readonly folder: string
  readonly process: ServerProcess
  /** `host:port` */
  readonly address: string

  constructor({ name, folder, port, ...command }: LoneServerOptions) {
    this.folder = folder
    this.process = new ServerProcess(name, { cwd: folder, ...nobody, ...command })
    this.address = `127.0.0.1:${port}`
  }

  /** Rejects while the server cannot be used. */
  protected abstract ask(): Promise<unknown>

  /** Starts the process, and resolves when it answers. */
  async serve(): Promise<void> {
    this.process.start()
    await this.process.until('ready', async () => {
      await this.ask()
      return true
    })
  }

  /** As `serve`. If it fails, nothing is left. */
  async begin(): Promise<this> {
    try {
      await this.serve()
      return this
    } catch (error) {
      await this.close()
      throw error
    }
  }

  /** Kills the server. */
  async restart(): Promise<void> {
    await this.process.kill('SIGKILL')
    await this.serve()
  }

  async close(): Promise<void> {
    await this.process.kill('SIGKILL')
    await rm(this.folder, { recursive: true, force: true })
  }
}
