import { describe, expect, test } from 'vitest'
import { decodeText } from './text-file.ts'

const text = 'city: Zürich\r\nname: a\n'
const utf16le = Buffer.from(text, 'utf16le')
const mark = Buffer.from('\uFEFF')

describe('a file is read the same however it was saved', () => {
  test.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte-order mark', Buffer.concat([mark, Buffer.from(text)])],
    ['UTF-16, as PowerShell writes it', Buffer.concat([Buffer.of(0xff, 0xfe), utf16le])],
    ['UTF-16 without a byte-order mark', utf16le],
    ['UTF-16, big-endian', Buffer.concat([Buffer.of(0xfe, 0xff), Buffer.from(utf16le).swap16()])],
    ['UTF-16, big-endian, without a byte-order mark', Buffer.from(utf16le).swap16()],
  ])('%s', (_, bytes) => expect(decodeText(bytes)).toBe(text))

  test('an empty file is an empty string', () => expect(decodeText(new Uint8Array())).toBe(''))
})

test('refuses a legacy code page, which cannot be identified, and names the line and the fix', () => {
  expect(() => decodeText(Buffer.from('a: 1\ncity: Zürich\n', 'latin1'))).toThrow(
    'it is not valid UTF-8, see line 2: save it as UTF-8',
  )
  expect(() => decodeText(Buffer.of(0xff, 0xfe, 0x00, 0xd8))).toThrow(
    'it is not valid UTF-16LE: save it as UTF-8',
  )
})
