/** The common part of `paxos()` and `bully()`. */
import { engineWire } from '../../cluster/logless/logless-wire.ts'
import type { Guarantee } from '../../../contract/backend.ts'
import { embeddedBackend } from './embedded-backend.ts'
import type { EmbeddedBackend } from '../embedded/cluster-view.ts'
import { checkEmbeddedOptions, EMBEDDED_RULES, type EmbeddedOptions } from '../embedded/options.ts'
import { EngineDriver } from '../logless/driver.ts'
import type { Engine } from '../logless/engine.ts'

export interface LoglessBackend<G extends Guarantee = 'linearizable'> extends EmbeddedBackend<G> {
  readonly engine: 'paxos' | 'bully'
}

/** @throws INVALID_OPTIONS, NOT_A_PEER; when started: ADDRESS_IN_USE, INSECURE_LISTENER, DATA_DIR_IN_USE, DATA_CORRUPT, … */
export function loglessBackend<Request, Reply, Written extends object, G extends Guarantee = 'linearizable'>(
  options: EmbeddedOptions,
  engine: Engine<Request, Reply, Written, G>,
): LoglessBackend<G> {
  checkEmbeddedOptions(options, EMBEDDED_RULES)
  return embeddedBackend(options, {
    name: engine.messages.engine === 'paxos' ? 'paxos' : 'bully',
    wire: engineWire(engine.messages),
    createDriver: (common, edges, env) => new EngineDriver(engine, common, { edges, env }),
  })
}
