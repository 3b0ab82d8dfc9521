/** A checksum for files in JSON. It is the first field of the first object, where earlier releases ignore it. */
import { crc32 } from 'node:zlib'

const FIELD = /(?<=^\[?\{)"crc32":"([^"]*)",/

const sumOf = (text: string): string => crc32(text.trimEnd()).toString(16).padStart(8, '0')

/** A text that does not begin with a field gets none. */
export function withChecksum(json: string): string {
  return json.replace(/^\[?\{(?=")/, `$&"crc32":"${sumOf(json)}",`)
}

/** Undefined if the checksum is wrong. A file of an earlier release has none. */
export function withoutChecksum(text: string): string | undefined {
  const [, sum] = FIELD.exec(text) ?? []
  const json = text.replace(FIELD, '')
  return sum === undefined || sum === sumOf(json) ? json : undefined
}
