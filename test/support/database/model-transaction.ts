import type { ModelServer } from './model-server.ts'

interface Holder {
  readonly electionName: string
  readonly token: bigint
}

let count = 0

/** The steps of a fenced transaction on a model server with marks, between which its process may be paused. */
export class ModelTransaction {
  readonly #server: ModelServer
  readonly #holder: Holder
  readonly #id = String(++count)

  /** Stores the mark. */
  constructor(server: ModelServer, { electionName, token }: Holder) {
    this.#server = server
    this.#holder = { electionName, token }
    server.write(server.marks, this.#id, { id: this.#id, name: electionName, token })
  }

  /** All steps of a check, without a pause. */
  static checked(server: ModelServer, holder: Holder): ModelTransaction {
    const transaction = new ModelTransaction(server, holder)
    if (!transaction.hasToken() || !transaction.takeMark()) throw new Error('the check has failed')
    return transaction
  }

  hasToken(): boolean {
    return this.#server.read(this.#holder.electionName).token === this.#holder.token
  }

  takeMark(): boolean {
    if (this.#server.marks.has(this.#id)) this.#server.heldMarks.add(this.#id)
    return this.#server.marks.has(this.#id)
  }

  /** False if the transaction has been aborted. */
  commit(): boolean {
    const isOpen = this.abort()
    if (isOpen) this.#server.write(this.#server.marks, this.#id, undefined)
    return isOpen
  }

  /** Leaves the mark behind. */
  abort(): boolean {
    return this.#server.heldMarks.delete(this.#id)
  }
}
