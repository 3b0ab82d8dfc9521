/** Messages on the simulated network travel as objects, or encoded if the plan says so. */
import type { Codec } from '../../src/embedded/cluster/wire/codec.ts'
import type { Frame } from '../../src/seams/connector.ts'

class Carried {
  readonly message: unknown
  readonly bytes: Uint8Array | null
  readonly mark: number

  constructor(message: unknown, bytes: Uint8Array | null, mark: number) {
    this.message = message
    this.bytes = bytes
    this.mark = mark
  }

  get length(): number {
    return this.bytes?.length ?? 0
  }
}

export function carrying<Message>(
  codec: Codec<Message>,
  isEncoded: boolean,
  markOf: (message: Message) => number,
): Codec<Message> {
  return {
    encode: (message) =>
      new Carried(
        isEncoded ? null : message,
        isEncoded ? codec.encode(message) : null,
        markOf(message),
      ) as unknown as Uint8Array,
    decode: (payload) => {
      const { message, bytes } = payload as unknown as Carried
      return bytes === null ? (message as Message) : codec.decode(bytes)
    },
  }
}

const marks = { 'peer-hello': 7, 'client-hello': 8, welcome: 9, reject: 10, receipt: 11 } as const

/** Distinguishes frames in the trace. */
export function markOfFrame({ type, payload }: Frame): number {
  return type === 'message' ? (payload as unknown as Carried).mark : marks[type]
}
