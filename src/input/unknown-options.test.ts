import { expectTypeOf, it } from 'vitest'
import type { KeysOf } from './unknown-options.ts'

type Options = { readonly name: string; readonly leaseMs?: number }
type Write = { readonly put: string } | { readonly delete: string }

it('a list of options compiles only if it has exactly the keys of its type', () => {
  expectTypeOf<('name' | 'leaseMs')[]>().toExtend<KeysOf<Options, 'name' | 'leaseMs'>>()
  expectTypeOf<'name'[]>().not.toExtend<KeysOf<Options, 'name'>>()
  expectTypeOf<'name'[]>().not.toExtend<KeysOf<Options, 'name' | 'leaseMs' | 'removed'>>()
  expectTypeOf<string[]>().not.toExtend<KeysOf<Options, string>>()
})

it('a list for a union needs the keys of all its members', () => {
  expectTypeOf<('put' | 'delete')[]>().toExtend<KeysOf<Write, 'put' | 'delete'>>()
  expectTypeOf<'put'[]>().not.toExtend<KeysOf<Write, 'put'>>()
})
