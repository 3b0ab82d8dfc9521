/** The sessions, observers and operators that live in the process of a peer. */
import type { MandateError } from '../../../errors.ts'
import type { SessionHost } from '../../protocols/registry/types.ts'
import type { HolderGateway, Link, LocalHolder, LocalLink } from './peer-engine.ts'
import type { EventQueue } from './event-queue.ts'

export interface HoldersOptions<FromHolder, ToHolder> {
  readonly eventQueue: EventQueue
  host(): SessionHost
  /** Undefined while the peer has no data. Messages to it are lost then. */
  gateway(): HolderGateway<FromHolder, ToHolder> | undefined
}

export interface LocalHolders<FromHolder, ToHolder> {
  attach(holder: LocalHolder<ToHolder>): LocalLink<FromHolder>
  /** Called between event batches. */
  up(): void
  beat(): void
  /** Called outside of an event batch. If `isFinal` is set, nothing is delivered afterwards. */
  gone(error: MandateError, isFinal: boolean): void
}

export function localHolders<FromHolder, ToHolder>({
  eventQueue,
  host,
  gateway,
}: HoldersOptions<FromHolder, ToHolder>): LocalHolders<FromHolder, ToHolder> {
  const holders = new Map<Link<ToHolder>, LocalHolder<ToHolder>>()
  const deliverToAll = (deliver: (holder: LocalHolder<ToHolder>) => void): void => {
    if (holders.size === 0) return
    eventQueue.deliver(() => {
      for (const [link, holder] of [...holders]) if (holders.has(link)) deliver(holder)
    })
  }
  return {
    attach: (holder) => {
      let isOpen = true
      const link: Link<ToHolder> = {
        get host() {
          return host()
        },
        send: (message) =>
          eventQueue.deliver(() => {
            if (isOpen) holder.message(message)
          }),
      }
      holders.set(link, holder)
      return {
        get host() {
          return host()
        },
        send: (message) => {
          if (isOpen) eventQueue.enqueue(() => gateway()?.fromHolder(link, message))
        },
        close: () => {
          isOpen = false
          holders.delete(link)
          eventQueue.enqueue(() => gateway()?.detached(link))
        },
      }
    },
    up: () => deliverToAll((holder) => holder.up?.()),
    beat: () => deliverToAll((holder) => holder.beat?.()),
    gone: (error, isFinal) => {
      for (const [link, holder] of [...holders]) {
        if (!holders.has(link)) continue
        if (isFinal) holders.delete(link)
        holder.gone?.(error)
      }
    },
  }
}
