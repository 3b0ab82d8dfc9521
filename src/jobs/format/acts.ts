/**
 * What operators have done to a job, so that a page can tell whether a colleague has acted since it was drawn. A retry or
 * a trigger leaves the controls with its run, so each request of an operator also leaves an *act* there. No run depends
 * on these entries, and replicas do not even see them.
 */
import { controlsOf, type Act, type Control, type Controls, type JobControls } from './controls.ts'

/** Every bid for a job reads the controls, so they have to stay small. */
const KEPT_MAX = 50

/** An act may have given way to newer ones, so whatever else a request has left behind counts too. */
export function lastActIn(own: JobControls): Pick<Act, 'at' | 'verb'> | undefined {
  return own
    .flatMap((entry) => traceOf(entry) ?? [])
    .toSorted((a, b) => a.at - b.at)
    .at(-1)
}

/** Its time is later than that of all earlier acts on the job, whatever the operators' clocks say. */
export function withAct(controls: Controls, act: Omit<Act, 'type' | 'at'>, nowMs: number): Controls {
  const { job } = act
  const at = Math.max(nowMs, (lastActIn(controlsOf(controls, job))?.at ?? 0) + 1)
  // An earlier act stays only if its page may still ask whether it was stored.
  const earlier = controls.entries.filter(
    (entry) => entry.type === 'act' && (entry.job !== job || entry.requestId !== undefined),
  )
  const kept = new Set(earlier.slice(1 - KEPT_MAX))
  const entries = controls.entries.filter((entry) => entry.type !== 'act' || kept.has(entry))
  return { ...controls, entries: [...entries, { type: 'act', ...act, at }] }
}

export function actOf(own: JobControls, requestId: string | undefined): Act | undefined {
  if (requestId === undefined) return undefined
  return own.filter((entry) => entry.type === 'act').find((act) => act.requestId === requestId)
}

function traceOf(entry: Control): Pick<Act, 'at' | 'verb'> | undefined {
  switch (entry.type) {
    case 'act':
      return entry
    case 'pause':
      return entry.until === undefined
        ? { at: entry.from, verb: 'pause' }
        : { at: entry.until, verb: 'resume' }
    case 'resume':
    case 'dismiss':
      return { at: entry.at, verb: entry.type }
    case 'retry':
    case 'cancel':
      return { at: entry.id, verb: entry.type }
    case 'trigger':
    case 'forget':
      return undefined
  }
}
