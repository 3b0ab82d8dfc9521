/** The shapes of partitions: which directions between processes are cut. */
import type { Way } from './plan.ts'
import type { Stream } from './random-streams.ts'

interface Cluster {
  readonly chance: Stream
  readonly peers: readonly string[]
  readonly clients: readonly string[]
}

/** Cuts the routes out of it, then those into it. */
export function isolate(process: string): readonly Way[] {
  return [
    [process, '*'],
    ['*', process],
  ]
}

export function between(left: readonly string[], right: readonly string[]): Way[] {
  return left.flatMap((a) =>
    right.flatMap((b): Way[] => [
      [a, b],
      [b, a],
    ]),
  )
}

export function halves({ chance, peers, clients }: Cluster): Way[] {
  const order = chance.shuffled([...peers, ...clients])
  const at = 1 + chance.below(order.length - 1)
  return between(order.slice(0, at), order.slice(at))
}

/** Every peer is connected to another majority. */
export function ring({ chance, peers }: Cluster): Way[] {
  const order = chance.shuffled(peers)
  const reach = Math.floor(peers.length / 4) + 1
  const ways: Way[] = []
  for (let i = 0; i < order.length; i++) {
    for (let j = i + 1; j < order.length; j++) {
      const distance = Math.min(j - i, order.length - (j - i))
      if (distance > reach || order.length === 3)
        ways.push(...between([order[i] as string], [order[j] as string]))
    }
  }
  return order.length === 3 ? ways.slice(0, 2) : ways
}

/** Two halves, and one peer that is connected to both. */
export function bridge({ chance, peers }: Cluster): Way[] {
  const [, ...order] = chance.shuffled(peers)
  const middle = Math.floor(order.length / 2)
  return between(order.slice(0, middle), order.slice(middle))
}

export function clientsFrom({ chance, peers, clients }: Cluster): Way[] {
  if (clients.length === 0) return []
  const some = chance.shuffled(peers).slice(0, 1 + chance.below(peers.length))
  return chance.chance(0.5)
    ? between(some, clients)
    : some.flatMap((peer) => clients.map((one): Way => [peer, one]))
}
