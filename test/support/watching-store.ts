import type { LeaseSeen, LeaseStore } from '../../src/runtime/record-store/lease-store.ts'
import type { FakeLeaseServer } from './fake-lease-store.ts'
import type { ManualClock } from '../../src/testing/manual-clock.ts'

export interface TellingOptions {
  /** The clock of the client's machine. Events wait while the machine stalls or sleeps. */
  readonly clock: ManualClock
  /** Delay of an event, in ms of true time. Undefined: the event is lost. */
  afterMs(): number | undefined
}

/**
 * A client whose watch reports the new record itself, as in Kubernetes. Events use another connection than answers, so they can
 * be late, lost, or out of order. The client ignores whatever is older than what it has seen.
 */
export function tellingStore(
  server: FakeLeaseServer,
  client: string,
  { clock, afterMs }: TellingOptions,
): LeaseStore<number> {
  const store = server.connect(client, { clock })
  const wire = clock.sibling()
  let newest: LeaseSeen<number> = { record: null, version: 0, token: 0n }
  const learned = (seen: LeaseSeen<number>): boolean => {
    const isNews = seen.version > newest.version
    if (isNews) newest = seen
    return isNews
  }
  return {
    scope: store.scope,
    async read(name, o) {
      learned(await store.read(name, o))
      return newest
    },
    async write(name, next, expect, o) {
      const written = await store.write(name, next, expect, o)
      if (written.is === 'applied') learned({ record: next, version: written.version, token: written.token })
      return written
    },
    watch: (name, _from, changed, { signal }) =>
      new Promise<never>((_resolve, reject) => {
        const reported = (changedName: string, seen: LeaseSeen<number>): void => {
          const ms = changedName === name ? afterMs() : undefined
          if (ms === undefined) return
          const arrive = (): void => {
            if (signal?.aborted !== true && learned(seen)) changed(seen)
          }
          wire.setTimer(ms, () => void clock.setTimer(0, arrive))
        }
        server.onChange.add(reported)
        signal?.addEventListener('abort', () => {
          server.onChange.delete(reported)
          reject(new Error('aborted'))
        })
      }),
  }
}
