/** Where the backend keeps its documents, and how it and the guard ask the driver for them. */

export interface Collections {
  readonly elections: string
  readonly sessions: string
}

export const collectionsOf = (prefix: string): Collections => ({
  elections: `${prefix}_election`,
  sessions: `${prefix}_session`,
})

/** The document with the store's scope is kept among the elections, so that it disappears when they do. */
export const STORE = { _id: '\u0003store' }

/** They override the settings of the application's client. */
export const SETTINGS = {
  readPreference: 'primary',
  raw: false,
  useBigInt64: false,
  promoteLongs: true,
  promoteValues: true,
} as const
