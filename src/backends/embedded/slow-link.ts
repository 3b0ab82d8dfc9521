import type { ConnectClient } from '../../seams/transport.ts'
import type { BackendEnv } from '../backend.ts'

/** A connection takes two or three round trips, and each should be shorter than a heartbeat. */
const SLOW_HEARTBEATS = 6
const SLOW_IN_A_ROW = 3

/** Reports once that a candidate's link is too slow for its timing. Such a candidate changes peers, and may never win. */
export function reportingSlowLink<From, To>(
  connect: ConnectClient<From, To>,
  heartbeatMs: number,
  env: Pick<BackendEnv, 'clock' | 'report'>,
): ConnectClient<From, To> {
  let slow = 0
  return (request) => {
    const startMs = env.clock.monotonicMs()
    const connected = (): void => {
      if (request.role !== 'candidate' || slow === SLOW_IN_A_ROW) return
      const tookMs = Math.round(env.clock.monotonicMs() - startMs)
      slow = tookMs > SLOW_HEARTBEATS * heartbeatMs ? slow + 1 : 0
      if (slow < SLOW_IN_A_ROW) return
      const message = `a connection takes ${tookMs} ms, so the network or this process is too slow for a heartbeat of ${heartbeatMs} ms: if this candidate does not lead, use a longer lease, and a calmer timing in all processes`
      env.report({ during: 'reaching a peer', error: new Error(message) })
    }
    const connecting = connect(request)
    connecting.then(connected, () => undefined)
    return connecting
  }
}
