// Who led when, from the records of the processes.
import {
  overlapMs as overlapOf,
  tokenRegressions as regressionsOf,
} from '../../dist/src/cli/commands/demo/leadership-spans.js'

/**
 * The spans in which a process could say of itself that it leads. `elected` or `first-line` begins one; `valid` extends
 * it; `lost`, or the process's exit, ends it.
 */
export function spansOf(records) {
  const spans = []
  const current = new Map()
  for (const record of records.toSorted((a, b) => a.at - b.at)) {
    const { cluster = 0, pid, id, token, at, untilMs } = record
    const span = current.get(pid)
    switch (record.event) {
      case 'elected':
      case 'first-line': {
        // `run` tells twice, and only its command acts: the supervisor's event carries no validity.
        if (untilMs === undefined) break
        const begun = { cluster, pid, id, token: BigInt(token), from: at, until: untilMs, over: false }
        current.set(pid, begun)
        spans.push(begun)
        break
      }
      case 'valid':
        if (span !== undefined && !span.over && span.token === BigInt(token))
          span.until = Math.max(span.until, untilMs)
        break
      case 'lost':
        if (span !== undefined && span.token === BigInt(token)) end(span, at)
        break
      case 'exit':
        if (span !== undefined) end(span, at)
        break
      default:
    }
  }
  return spans
}

function end(span, at) {
  if (span.over) return
  span.over = true
  span.until = Math.min(span.until, at)
}

const ofClusters = (spans) =>
  [...new Set(spans.map(({ cluster }) => cluster))].map((cluster) =>
    spans.filter((span) => span.cluster === cluster),
  )

/** How long two processes of a cluster led at once. */
export const overlapMs = (spans) => ofClusters(spans).reduce((total, each) => total + overlapOf(each), 0)

/** How many leaderships have a token that is not above all earlier ones of their cluster. */
export const tokenRegressions = (spans) => ofClusters(spans).flatMap(regressionsOf).length
