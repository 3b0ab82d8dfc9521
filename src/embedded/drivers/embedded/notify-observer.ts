import type { ObservedState } from '../../cluster/wire/messages.ts'
import { MandateError } from '../../../errors.ts'
import type { ObserveEvents } from '../../../contract/backend.ts'
import type { FailureKind } from '../../../errors/kinds.ts'

/** `kind` says why this process reaches no peer. */
export type ObserverState = ObservedState & { readonly kind?: FailureKind | undefined }

export function emitToObserver(on: ObserveEvents, state: ObserverState): void {
  switch (state.is) {
    case 'led':
      on.led({ id: state.id, token: state.token, metadata: state.metadata })
      return
    case 'vacant':
      on.vacant()
      return
    case 'unknown':
      on.unknown(
        new MandateError(
          'BACKEND_UNAVAILABLE',
          `the state is unknown: ${state.reason}`,
          {},
          { kind: state.kind },
        ),
      )
      return
    default:
      state satisfies never
  }
}
