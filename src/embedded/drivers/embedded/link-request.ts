/** Sends a request to an embedded cluster over a dedicated link, through any peer, and repeats it until answered. */
import type { ConnectGateway, GatewayLink } from '../../cluster/wire/gateway-link.ts'
import type { Clock, Timer } from '../../../seams/clock.ts'
import type { Cancellable } from '../../../contract/backend.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'

export interface LinkRequest<FromHolder, ToHolder, Answer> {
  readonly message: FromHolder
  /** Returns undefined if this message does not answer the request, or not by itself. */
  answer(message: ToHolder): Answer | undefined
}

export interface LinkRequestOptions extends Cancellable {
  readonly clock: Clock
  /** The interval between repeats, in ms. */
  readonly everyMs: number
}

/** After this many repeats a client tries another peer, because a partitioned one still accepts requests. */
const REPEATS_PER_PEER = 4

/** @throws CANCELLED, and CLOSED when the peer of this process stopped */
export async function requestOverLink<FromHolder, ToHolder, Answer>(
  connect: ConnectGateway<FromHolder, ToHolder>,
  { message: request, answer: read }: LinkRequest<FromHolder, ToHolder, Answer>,
  { clock, everyMs, signal }: LinkRequestOptions,
): Promise<Answer> {
  const { promise, resolve, reject } = Promise.withResolvers<Answer>()
  let timer: Timer | undefined
  let unanswered = 0
  const link: GatewayLink<FromHolder> = connect({
    up: () => send(),
    down: () => timer?.cancel(),
    gone: reject,
    message: (message) => {
      const answer = read(message)
      if (answer !== undefined) resolve(answer)
    },
  })
  const send = (): void => {
    timer?.cancel()
    timer = clock.setTimer(everyMs, send)
    unanswered += 1
    if (unanswered % REPEATS_PER_PEER === 0) link.change('the cluster does not answer through this peer')
    else link.send(request)
  }
  try {
    return await settledOrAborted(promise, signal)
  } finally {
    timer?.cancel()
    link.close()
  }
}
