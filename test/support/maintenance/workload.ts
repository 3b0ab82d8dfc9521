/** A `lead()` pair, a `mandate run` pair and a frequent job on one store, as real processes. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { LeadershipRecord } from '../../chaos/oracle.ts'
import { Stage, type Mandate } from '../../cli/processes.ts'

const worker = fileURLToPath(new URL('./worker.mjs', import.meta.url))

export const KINDS = ['lead', 'run', 'job'] as const
export type Kind = (typeof KINDS)[number]

/** A URL, or a module as in a configuration file. */
type BackendChoice = string | { readonly module: string; readonly options: object }

export interface WorkloadOptions {
  /** For `lead()` and the job. */
  readonly backend: BackendChoice
  /** The configuration file of `mandate run`. */
  readonly run: { readonly backend: BackendChoice; readonly lease?: string }
}

/** A leadership, a life of the command or a run of the job, as far as it has been reported. */
export interface Work extends LeadershipRecord {
  readonly kind: Kind
  readonly tick?: number
  /** True for a run of the job that was not interrupted. */
  readonly isDone: boolean
}

export class Workload {
  readonly #stage = new Stage()
  readonly #processes: Mandate[] = []

  constructor({ backend, run }: WorkloadOptions) {
    const stage = this.#stage
    const config = join(stage.folder, 'run.json')
    writeFileSync(config, JSON.stringify(run))
    const startPair = (...args: string[]) => this.#processes.push(stage.start(args), stage.start(args))
    startPair('run', 'run', '--config', config, '--', process.execPath, worker)
    stage.program = worker
    startPair(JSON.stringify(backend))
  }

  /** All work so far, in the order in which it began. */
  work(): Work[] {
    const newest = new Map<string, Work>()
    for (const line of this.#processes.flatMap((each) => each.told('working'))) {
      const work = {
        ...line,
        id: String(line['pid']),
        token: BigInt(String(line['token'])),
      } as unknown as Work
      newest.set(`${work.pid} ${work.kind} ${work.from}`, work)
    }
    return [...newest.values()].toSorted((a, b) => a.from - b.from)
  }

  get exited(): number {
    return this.#processes.filter(({ process }) => (process.exitCode ?? process.signalCode) !== null).length
  }

  get logs(): string {
    return this.#processes.map(({ pid, stderr }) => `--- process ${pid}\n${stderr}`).join('\n')
  }

  close(): Promise<void> {
    return this.#stage.close()
  }
}
