import { expect, it } from 'vitest'
import { namedExports } from './named-exports.ts'

it('finds a name next to the default export, or inside it', () => {
  expect(namedExports({ parse: 1 })).toEqual({ parse: 1 })
  expect(namedExports({ default: { parse: 1 } })).toMatchObject({ parse: 1 })
})
