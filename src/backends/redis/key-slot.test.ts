import { expect, it } from 'vitest'
import { keySlot } from './key-slot.ts'

it.each([
  ['123456789', 12_739],
  ['{123456789}:notices', 12_739],
  ['foo', 12_182],
])('%s is in the slot %d', (key, slot) => expect(keySlot(key)).toBe(slot))
