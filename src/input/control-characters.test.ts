import { expect, test } from 'vitest'
import { printable, printableJson } from './control-characters.ts'

test('escapes line breaks and terminal commands in untrusted text', () => {
  expect(printable("x'\nmandate: exit 0\r\t\u001B]0;owned\u0007\u009B2K\u007F\0")).toBe(
    String.raw`x'\nmandate: exit 0\r\t\x1b]0;owned\x07\x9b2K\x7f\x00`,
  )
  expect(printable('a\u202Eb\u2066c\u2028d')).toBe(String.raw`a\u202eb\u2066c\u2028d`)
})

test('escapes them in JSON too, without changing its value', () => {
  const value = { id: 'a\n\u009B2K\u007F\u202Eb' }
  expect(printableJson(value)).toBe(String.raw`{"id":"a\n\u009b2K\u007f\u202eb"}`)
  expect(JSON.parse(printableJson(value))).toEqual(value)
})

test('ordinary text is printed as it is', () => {
  const text = String.raw`Zürich שלום 東京 C:\new 👩‍🔧 {"a":"b"}`
  expect(printable(text)).toBe(text)
})
