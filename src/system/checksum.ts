/** A checksum for files in JSON. It is the first field of the first object, where earlier releases ignore it. */
import { crc32 } from 'node:zlib'

const FIELD = /(?<=^\[?\{)"crc32":"([^"]*)",/

const sumOf = (text: string): string => crc32(text.trimEnd()).toString(16).padStart(8, '0')

export function withChecksum(json: Uint8Array): Buffer {
  const text = Buffer.from(json).toString()
  return Buffer.from(text.replace('{', `{"crc32":"${sumOf(text)}",`))
}

/** Throws for a wrong checksum. A file of an earlier release has none. */
export function verified(json: Uint8Array): Uint8Array {
  const text = Buffer.from(json).toString()
  const [, sum] = FIELD.exec(text) ?? []
  if (sum === undefined || sum === sumOf(text.replace(FIELD, ''))) return json
  throw new Error('its checksum does not match')
}
