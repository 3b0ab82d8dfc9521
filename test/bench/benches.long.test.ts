/** Runs the benchmarks that need no server in their smallest form, and checks their output. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'

const bench = fileURLToPath(new URL('../../bench/main.mjs', import.meta.url))

interface Finished {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

function run(name: string, ...args: string[]): Promise<Finished> {
  const child = spawn(process.execPath, [bench, name, ...args, '--no-prepare'], {
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let stdout = ''
  let stderr = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text))
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
  return new Promise((resolve) => child.once('close', (code) => resolve({ code, stdout, stderr })))
}

/** Far longer than a trial run takes on a busy machine. */
const patienceMs = 90_000

const anyNumber: unknown = expect.any(Number)
const timing = {
  heartbeatMs: anyNumber,
  electionTimeoutMs: [anyNumber, anyNumber],
  leaseMs: anyNumber,
  maxClockDrift: anyNumber,
  tickMs: anyNumber,
}
const samples = (n: number) => ({
  n,
  min: anyNumber,
  p50: anyNumber,
  p90: anyNumber,
  p99: anyNumber,
  max: anyNumber,
  mean: anyNumber,
})

describe('bench detection', () => {
  it(
    'checks a simulated run, and gives the same figures for the same seed',
    async () => {
      const args = ['--json', '--check', '--seed', '7', '--trials', '6', '--hours', '0.02', '--stalls', '1']
      const [one, other] = await Promise.all([run('detection', ...args), run('detection', ...args)])
      expect(one.code, one.stderr).toBe(0)
      const { wallMs, ...result } = JSON.parse(one.stdout) as { wallMs: number; rows: { tuning: string }[] }
      expect(wallMs).toBeGreaterThan(0)
      expect(result).toMatchObject({
        schemaVersion: 1,
        command: 'bench:detection',
        version: expect.any(String),
        seed: '7',
        timing,
        reduction: anyNumber,
        extraElections: 0,
        met: true,
      })
      for (const row of result.rows) {
        expect(row).toEqual({
          tuning: row.tuning,
          detectionMs: samples(6),
          electedMs: samples(6),
          falseElections: 0,
          stalls: anyNumber,
          messagesPerSecond: anyNumber,
          electionsPerLeaderStall: expect.any(Object),
        })
      }
      expect({ ...(JSON.parse(other.stdout) as object), wallMs }).toEqual({ ...result, wallMs })
    },
    patienceMs,
  )
})

describe('npm run bench', () => {
  it('refuses an unknown name', async () => {
    expect(await run('no-such-benchmark')).toMatchObject({ code: 64, stdout: '' })
  })

  it(
    'goes on after a benchmark has failed, and writes nothing in a trial run',
    async () => {
      const pages = () =>
        ['docs/performance.md', 'bench/FIGURES.md'].map((path) =>
          readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'),
        )
      const before = pages()
      // The first one fails, because jobs are not measured on Raft.
      const { code, stdout, stderr } = await run('jobs', 'handover', 'cost', '--quick', '--only', 'raft')
      expect(code, stderr).toBe(64)
      expect(stdout).toMatch(/^\| Raft \| Mandate \| 1 s( \| \*\*(lease|[\d.]+ m?s)\*\* [^|]+){3} \|$/m)
      expect(stdout).toMatch(/^\| grants per second, 256 at a time \| [1-9]/m)
      expect(pages()).toEqual(before)
    },
    2 * patienceMs,
  )
})
