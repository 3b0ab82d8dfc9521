import { namingKeys } from '../../clients/etcd/refusals.ts'
import { MandateError } from '../../errors.ts'
import type { ObserveEvents } from '../../contract/backend.ts'
import { LeaderUpdates } from '../../runtime/leader-updates.ts'
import { KeyRange, type KeyRangeOptions } from './key-range.ts'
import { leaderIn } from './key-value.ts'
import { isStray, strayKey } from './stray-key.ts'

/**
 * Observes an election. The leader is computed from all its keys, never from the last event alone, which is how the
 * observers of Go and of the npm package can get stuck on a wrong leader (etcd#18163).
 */
export function observeQueue(
  options: KeyRangeOptions & { readonly election: string; readonly tokenBase: bigint },
  key: string,
  on: ObserveEvents,
): { close(): void } {
  const updates = new LeaderUpdates(on)
  return new KeyRange(
    options,
    { key, isPrefix: true },
    {
      changed: (keys) => {
        const [first] = keys.values()
        if (first === undefined) updates.vacant()
        else if (isStray(first))
          updates.unknown(
            new MandateError(
              'BACKEND_UNAVAILABLE',
              strayKey(options.election, first).message,
              {},
              { kind: 'foreign-data' },
            ),
          )
        else updates.led(leaderIn(first, options.tokenBase))
      },
      unknown: (cause) => updates.unknown(namingKeys(cause, key)),
    },
  )
}
