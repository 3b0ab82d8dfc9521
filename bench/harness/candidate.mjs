// A candidate as a process, seen from outside by the lines that it prints.
import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { eachLine, now } from './figures.mjs'
import { temporaryFolder } from './processes.mjs'

const script = fileURLToPath(new URL('libraries.mjs', import.meta.url))

/** The command of a candidate in libraries.mjs. */
export const nodeCandidate = (settings) => [process.execPath, script, JSON.stringify(settings)]

export class Candidate {
  /** When the line with which its work begins was read. */
  ledAt
  /** The instants at which it claimed to lead, if it was asked to report them. */
  claims = []
  isReady = false
  hasExited = false
  #child
  #stderr = ''

  /** Candidates with different temporary folders cannot prove each other's death, as if they ran on different machines. */
  constructor([program, ...args], folder = temporaryFolder()) {
    const env = { ...process.env, TMPDIR: folder, KUBERNETES_SERVICE_HOST: undefined }
    this.#child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
    this.#child.on('exit', () => (this.hasExited = true))
    // After `kill -9`, the child of `consul lock` lives on and keeps these pipes open.
    this.#child.stdout.unref()
    this.#child.stderr.unref()
    this.#child.stderr.on('data', (text) => (this.#stderr += text))
    eachLine(this.#child.stdout, (line) => {
      if (line.endsWith('leading')) this.ledAt = now()
      else if (line === 'ready') this.isReady = true
      else if (line.startsWith('claim ')) this.claims.push(Number(line.split(' ')[1]))
    })
  }

  kill(signal) {
    this.#child.kill(signal)
  }

  throwIfExited() {
    if (this.hasExited) throw new Error(`a candidate exited by itself: ${this.#stderr}`)
  }
}
