/** The capabilities of every embedded cluster that counts majorities. */
import { idBytesMax } from '../../cluster/wire/fields.ts'
import type { Timing } from '../../../lease/timing.ts'
import { shortestLeaseMs } from '../../../lease/timing-rules.ts'
import type { BackendCapabilities } from '../../../contract/capabilities.ts'

export function embeddedCapabilities(
  timing: Timing,
  own: Pick<BackendCapabilities, 'tokenSource' | 'order'>,
): BackendCapabilities {
  return {
    guarantee: 'linearizable',
    exclusivity: ['time', 'token'],
    ...own,
    transfer: 'directed',
    proclaim: true,
    earlyLoss: [],
    operatorRequests: true,
    limits: {
      minLeaseMs: shortestLeaseMs(timing),
      nameBytes: 253,
      metadataBytes: 4096,
      nestedNames: true,
      idBytes: idBytesMax,
    },
  }
}
