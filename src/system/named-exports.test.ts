import { expect, it } from 'vitest'
import { namedExports } from './named-exports.ts'

it('finds a name beside the default export, or inside of it', () => {
  expect(namedExports({ parse: 1 })).toEqual({ parse: 1 })
  expect(namedExports({ default: { parse: 1 } })).toMatchObject({ parse: 1 })
})
