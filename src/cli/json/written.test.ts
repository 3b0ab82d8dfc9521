import { expect, it } from 'vitest'
import { written, type FieldsOf } from './written.ts'

interface Report {
  readonly name: string
  readonly internal: number
  readonly note?: string
  readonly leader: { readonly id: string; readonly metadata: Record<string, string> } | null
  readonly peers: readonly { readonly id: string; readonly socket: number }[]
}

const fields = {
  name: true,
  note: true,
  leader: { id: true, metadata: true },
  peers: { id: true },
} satisfies FieldsOf<Report>

it('writes only the listed fields, at every depth', () => {
  const leader = { id: 'a', metadata: { url: 'x' } }
  const report: Report = { name: 'billing', internal: 1, leader, peers: [{ id: 'b', socket: 7 }] }
  expect(written(fields, report)).toStrictEqual({ name: 'billing', leader, peers: [{ id: 'b' }] })
})

it('keeps null and empty lists', () => {
  const report: Report = { name: 'billing', internal: 1, leader: null, peers: [] }
  expect(written(fields, report)).toStrictEqual({ name: 'billing', leader: null, peers: [] })
})
