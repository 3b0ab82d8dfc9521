import { isMetadata, jsonIn } from '../../clients/foreign-data.ts'
import type { LeaderRecord, Metadata } from '../../contract/backend.ts'
import type { NamedRow, View } from './election-table.ts'

/** The rows of one answer, by name. */
export class Snapshot {
  /** Undefined if the store does not exist. */
  readonly view: View | undefined
  readonly #rows: ReadonlyMap<string, NamedRow>

  constructor(view: View | undefined) {
    this.view = view
    this.#rows = new Map(view?.rows.map((row) => [row.name, row]))
  }

  /** A row that does not exist is empty, and has the token 0n. */
  row(name: string): NamedRow {
    return (
      this.#rows.get(name) ?? {
        name,
        token: 0n,
        session: null,
        holder: null,
        metadata: null,
        sessionRow: null,
      }
    )
  }
}

/** For the row of an election whose session is alive. It is led even if somebody has made its metadata unreadable. */
export function leaderIn({ holder, token, metadata }: NamedRow): LeaderRecord {
  return { id: holder ?? '', token, metadata: metadataIn(metadata) }
}

export function metadataIn(text: string | null): Metadata {
  const stored = jsonIn(text ?? '{}')
  return isMetadata(stored) ? stored : {}
}
