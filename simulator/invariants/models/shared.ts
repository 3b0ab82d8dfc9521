/** One model of a run that all its checkers share. The first one that gets an event updates the model. */
import type { HistoryEvent } from '../../history/history.ts'
import type { CheckContext } from '../invariant.ts'

export abstract class Model {
  #sequence = -1

  /** Takes each event once, even if several checkers pass it on. */
  observe(event: HistoryEvent): void {
    if (event.sequence === this.#sequence) return
    this.#sequence = event.sequence
    this.take(event)
  }

  protected abstract take(event: HistoryEvent): void
}

/** Returns the one model of its kind in a run. */
export function shared<M extends Model>(make: (context: CheckContext) => M): (context: CheckContext) => M {
  const models = new WeakMap<CheckContext, M>()
  return (context) => {
    let model = models.get(context)
    if (model === undefined) models.set(context, (model = make(context)))
    return model
  }
}
