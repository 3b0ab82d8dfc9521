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
}
