/** Rolls out one update after the other, and judges the leaderships that the pods report. */
import { printError } from '../../src/cli/terminal/streams.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'
import { monotonicMs, type CandidateProcess } from './candidate-process.ts'
import { Deployment } from './deployment.ts'

export const DEPLOYMENT_SIZES = [3, 4, 10] as const
const VACANCY_MAX_MS = 1000
/** A new cluster takes its tokens from the clock, in microseconds, so they jump by millions. */
const TOKEN_LEAP = 1_000_000n

export interface UpdatesResult {
  readonly replicas: number
  readonly updates: number
  /** The updates after which the same cluster ran. */
  readonly kept: number
  readonly longestVacancyMs: number
  readonly problems: readonly string[]
}

interface Span {
  readonly token: bigint
  readonly from: number
  readonly to: number
}

export async function rollUpdates(
  replicas: number,
  { seed, updates, folder }: { readonly seed: number; readonly updates: number; readonly folder: string },
  stop: AbortSignal,
): Promise<UpdatesResult> {
  const deployment = new Deployment(replicas, folder, seededRandom(seed), stop)
  const problems: string[] = []
  let kept = 0
  let longestVacancyMs = 0
  try {
    await deployment.open()
    for (let update = 1; update <= updates; update++) {
      const since = monotonicMs()
      await deployment.update()
      const spans = leadershipsOf(deployment.processes).filter(({ to }) => to >= since)
      const changes = spans.slice(1).map(({ from, token }, index) => {
        return { vacancyMs: from - spans[index]!.to, step: token - spans[index]!.token }
      })
      const vacantSince = spans.at(-1)?.to ?? since
      const vacancyMs = Math.round(
        Math.max(monotonicMs() - vacantSince, ...changes.map((each) => each.vacancyMs)),
      )
      longestVacancyMs = Math.max(longestVacancyMs, vacancyMs)
      if (changes.length > 0 && changes.every(({ step }) => step > 0n && step < TOKEN_LEAP)) kept += 1
      else problems.push(`update ${update} did not keep the cluster`)
      if (changes.some((each) => each.vacancyMs < 0))
        problems.push(`update ${update} had two leaders at once`)
      if (vacancyMs > VACANCY_MAX_MS) problems.push(`update ${update} had no leader for ${vacancyMs} ms`)
      printError(`${replicas} replicas: update ${update} of ${updates}, ${vacancyMs} ms without a leader`)
    }
  } catch (error) {
    if (!stop.aborted) problems.push(String(error))
  } finally {
    await deployment.close()
  }
  for (const { id, stderr } of deployment.processes) if (stderr !== '') problems.push(`${id}: ${stderr}`)
  return { replicas, updates, kept, longestVacancyMs, problems }
}

/** In the order in which they began. */
function leadershipsOf(processes: readonly CandidateProcess[]): readonly Span[] {
  const spans = processes.flatMap((process) =>
    process.told('led').map(({ token, at, until }) => {
      const renewed = process.told('valid').findLast((line) => line.token === token)
      const lost = process.told('lost').find((line) => line.token === token)
      return { token: BigInt(token), from: at, to: Math.min(renewed?.until ?? until, lost?.at ?? Infinity) }
    }),
  )
  return spans.toSorted((a, b) => a.from - b.from)
}
