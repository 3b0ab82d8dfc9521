/** Starts an example as its page describes: the same program several times. */
import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished } from 'vitest'

const folder = resolve(import.meta.dirname, '../../examples')

export interface Replica {
  readonly process: ChildProcess
  readonly pid: string
  /** Lines of stdout. */
  lines(): readonly string[]
  /** The output of both streams, for the report of a failure. */
  readonly output: string
  readonly ended: Promise<unknown>
}

export interface Replicas {
  readonly all: readonly Replica[]
  /** Their `TMPDIR`, with which further replicas join their election. */
  readonly place: string
  /** The lines of all replicas, without the process ids. */
  lines(): readonly string[]
  /** Resolves with the replica that printed a line that matches, other than `not`. */
  printed(line: RegExp, not?: Replica): Promise<Replica>
  /** Ends all with SIGTERM, as a deployment does. `end`: how they end. */
  stop(end?: 0 | 'SIGTERM'): Promise<void>
}

/** `path` counts from `examples/`. The replicas elect in a folder of their own unless `env` says where. */
export function startReplicas(path: string, count: number, env: NodeJS.ProcessEnv = {}): Replicas {
  const place = mkdtempSync(join(tmpdir(), 'mandate-example-'))
  const all = Array.from({ length: count }, () => startReplica(path, { TMPDIR: place, ...env }))
  onTestFinished(async () => {
    for (const { process } of all) process.kill('SIGKILL')
    await Promise.all(all.map(({ ended }) => ended))
    rmSync(place, { recursive: true, force: true })
  })
  const output = () => all.map((each) => each.output).join('\n')
  const printed = async (line: RegExp, not?: Replica): Promise<Replica> => {
    const find = () => all.find((each) => each !== not && each.lines().some((text) => line.test(text)))
    await expect.poll(() => (find() === undefined ? output() : 'found'), { timeout: 60_000 }).toBe('found')
    return find()!
  }
  const stop = async (end: 0 | 'SIGTERM' = 0): Promise<void> => {
    for (const { process } of all) process.kill('SIGTERM')
    const ends = await Promise.all(all.map(({ ended }) => ended))
    expect(
      ends.filter((each) => each !== 'SIGKILL' && each !== end),
      output(),
    ).toEqual([])
  }
  const lines = () => all.flatMap((each) => each.lines().map((line) => line.replace(`${each.pid} `, '')))
  return { all, place, lines, printed, stop }
}

export function startReplica(path: string, env: NodeJS.ProcessEnv): Replica {
  const { PATH } = process.env
  const child = spawn(process.execPath, [resolve(folder, path)], { env: { PATH, ...env } })
  let [stdout, output] = ['', '']
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text
    output += text
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output += text))
  const ended = new Promise((end) => child.once('close', (code, signal) => end(signal ?? code)))
  return {
    process: child,
    pid: `${child.pid}`,
    // The last part has no line break yet.
    lines: () => stdout.split('\n').slice(0, -1),
    get output() {
      return output
    },
    ended,
  }
}
