/** A checksum for files in JSON. It is the first field of the first object, where earlier releases ignore it. */
import { crc32 } from 'node:zlib'
import { MandateError } from '../errors.ts'
import type { Codec } from './codec.ts'

const FIELD = /(?<=^\[?\{)"crc32":"([^"]*)",/

const sumOf = (text: string): string => crc32(text.trimEnd()).toString(16).padStart(8, '0')

/** Also reads files without a checksum. */
export function withChecksum<T>(codec: Codec<T>): Codec<T> {
  return {
    encode(content) {
      const text = Buffer.from(codec.encode(content)).toString()
      return Buffer.from(text.replace('{', `{"crc32":"${sumOf(text)}",`))
    },
    decode(bytes) {
      const text = Buffer.from(bytes).toString()
      const [, sum] = FIELD.exec(text) ?? []
      if (sum === undefined || sum === sumOf(text.replace(FIELD, ''))) return codec.decode(bytes)
      const reason = 'its checksum does not match'
      throw new MandateError('PROTOCOL_ERROR', reason, { reason })
    },
  }
}
