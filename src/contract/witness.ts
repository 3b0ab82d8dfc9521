/** How a test cluster learns of the leaderships on its backends, which an application wins out of the test's sight. */
import type { Backend } from './backend.ts'

/** Called with each leadership before its work begins, and again with each key that begins under it. */
export interface Witness {
  sees(leadership: object, key?: { readonly key: string; readonly signal: AbortSignal }): void
}

/** A registered symbol, because the package may be loaded twice, as ESM and as CommonJS. */
const WITNESS = Symbol.for('mandate.witness')

export function setWitness({ env }: Pick<Backend, 'env'>, witness: Witness): void {
  Reflect.set(env, WITNESS, witness)
}

export function witnessOf({ env }: Pick<Backend, 'env'>): Witness | undefined {
  return Reflect.get(env, WITNESS) as Witness | undefined
}
