/**
 * A *notice* tells other processes the new text of a memo, so that they need not read it.
 *
 * It holds only the difference from the old text, which keeps it short. But a process that applied it to any other text
 * would end up with one that the store has never had, as after a lost notice. The channel is also open to other logins,
 * and may be shared with another deployment whose memo has the same text, such as a copy in a second Redis database. So
 * the notice is encrypted with a key that is derived from the old text and the name of the fleet. It opens only for a
 * process of that fleet which has exactly that text, and only if it is undamaged.
 */
import { createCipheriv, createDecipheriv, createHash, createHmac } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'

/** What the sender and a receiver must have in common. */
export interface NoticeBase {
  readonly fleet: string
  readonly from: string | null
}

/** Says only that the memo has changed. */
const BLANK = '-'
/** PostgreSQL refuses a notification of 8,000 bytes, and every process receives each one. */
const LENGTH_MAX = 2000
const CIPHER = 'aes-256-gcm'
const IV_BYTES = 12
const TAG_BYTES = 16

const keyOf = ({ fleet, from }: NoticeBase): Buffer =>
  createHash('sha256').update(`${fleet} ${from}`).digest()
const dictionaryOf = ({ from }: NoticeBase) => ({ dictionary: Buffer.from(from || ' ') })

export function noticeOf(base: NoticeBase, to: string): string {
  const key = keyOf(base)
  // One key may be used for several texts, each of which needs an IV of its own.
  const iv = createHmac('sha256', key).update(to).digest().subarray(0, IV_BYTES)
  const cipher = createCipheriv(CIPHER, key, iv)
  const sealed = [cipher.update(deflateRawSync(to, dictionaryOf(base))), cipher.final()]
  const notice = Buffer.concat([iv, cipher.getAuthTag(), ...sealed]).toString('base64url')
  return notice.length <= LENGTH_MAX ? notice : BLANK
}

/** Returns undefined if the notice was not made from `base`, or is damaged or blank. */
export function textIn(notice: string, base: NoticeBase): string | undefined {
  const bytes = Buffer.from(notice, 'base64url')
  try {
    const iv = bytes.subarray(0, IV_BYTES)
    const decipher = createDecipheriv(CIPHER, keyOf(base), iv, { authTagLength: TAG_BYTES })
    decipher.setAuthTag(bytes.subarray(IV_BYTES, IV_BYTES + TAG_BYTES))
    const opened = [decipher.update(bytes.subarray(IV_BYTES + TAG_BYTES)), decipher.final()]
    return inflateRawSync(Buffer.concat(opened), dictionaryOf(base)).toString()
  } catch {
    return undefined
  }
}
