// Finds the requests in the bytes that a client sends.

const QUERY = 'Q'.charCodeAt(0)
const EXECUTE = 'E'.charCodeAt(0)

/** Each reads the first message, and returns undefined if it is too short to tell its length. */
const firstMessage = {
  // A message has a type and then a length. The first one of a connection has no type.
  postgres(bytes) {
    if (bytes.length < 5) return undefined
    const length = bytes[0] === 0 ? bytes.readInt32BE(0) : 1 + bytes.readInt32BE(1)
    return { length, isRequest: bytes[0] === QUERY || bytes[0] === EXECUTE }
  },
  // A command is a line `*COUNT`, and for each argument a line `$LENGTH` and a line with its bytes.
  redis(bytes) {
    let at = 0
    const number = () => {
      const end = bytes.indexOf('\r\n', at)
      if (end === -1) return undefined
      const value = Number(bytes.toString('latin1', at + 1, end))
      at = end + 2
      return value
    }
    const count = number()
    if (count === undefined) return undefined
    for (let index = 0; index < count; index++) {
      const length = number()
      if (length === undefined) return undefined
      at += length + 2
    }
    return { length: at, isRequest: true }
  },
}

/** Returns a function that takes the next bytes of one connection, and returns how many requests they complete. */
export function requestCounter(protocol) {
  let rest = Buffer.alloc(0)
  return (bytes) => {
    rest = Buffer.concat([rest, bytes])
    for (let count = 0; ;) {
      const message = firstMessage[protocol](rest)
      if (message === undefined || message.length > rest.length) return count
      if (message.isRequest) count++
      rest = rest.subarray(message.length)
    }
  }
}
