/** A `ClientSession` of the `mongodb` package. It names only a few members, so that any version fits. */
export interface MongodbSession {
  inTransaction(): boolean
}

/** The further members that the guard uses. The optional ones are not public in every version of the driver. */
export interface DriverSession extends MongodbSession {
  readonly id: object
  readonly client?: { db(name: string): object }
  /** Each transaction has an object of its own. It `isStarting` until its first operation has been sent. */
  readonly transaction?: { readonly isStarting?: boolean; readonly state?: string }
  once(event: 'ended', listener: () => void): unknown
  startTransaction(): void
  endSession(): Promise<unknown>
}

/** Aborts the transaction, and makes the driver refuse all further operations of the session. Never rejects. */
export async function endSession(session: DriverSession): Promise<void> {
  try {
    await session.endSession()
    // Newer drivers abort again in `withTransaction()`. Without a transaction that fails, and hides the check's error.
    session.startTransaction()
  } catch {
    // Older drivers refuse that start, and do not need it.
  }
}
