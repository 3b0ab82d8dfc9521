import { namingKeys } from '../../clients/etcd/refusals.ts'
import { MandateError } from '../../errors.ts'
import type { ObserveEvents } from '../../contract/backend.ts'
import { LeaderNews } from '../../runtime/leader-updates.ts'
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
  const news = new LeaderNews(on)
  return new KeyRange(
    options,
    { key, isPrefix: true },
    {
      changed: (keys) => {
        const [first] = keys.values()
        if (first === undefined) news.vacant()
        else if (isStray(first))
          news.unknown(
            new MandateError(
              'BACKEND_UNAVAILABLE',
              strayKey(options.election, first).message,
              {},
              { kind: 'foreign-data' },
            ),
          )
        else news.led(leaderIn(first, options.tokenBase))
      },
      unknown: (cause) => news.unknown(namingKeys(cause, key)),
    },
  )
}
