/** Runs the suite with the backends in docs/backends/any-store.md, on clients whose answers can be late or lost. */
import {
  defineRecordStore,
  recordStoreCapabilities,
} from '../../src/runtime/record-store/define-record-store.ts'
import type { Backend, RecordStoreOptions } from '../../src/index.ts'
import type { ManualClock } from '../../src/testing/manual-clock.ts'
import { linkedConformance } from '../support/store-conformance.ts'
import type { StoreProcess } from '../support/store-conformance.ts'
import { dynamo, s3, skip } from './any-store.ts'
import { playConformance } from './play.ts'
import { fakeDynamo } from './record-clients/dynamo.ts'
import { fakeS3 } from './record-clients/s3.ts'
import { Texts } from './record-clients/texts.ts'
import { watchedStore } from './record-clients/watched.ts'

type Connect = (
  texts: Texts,
  process: StoreProcess,
  options: RecordStoreOptions,
  store: ManualClock,
) => Backend

const examples: Readonly<Record<string, Connect>> = {
  DynamoDB: (texts, { link }, options, clock) => dynamo(fakeDynamo(texts, link, clock), 'mandate', options),
  S3: (texts, { link }, options) => s3(fakeS3(texts, link), 'bucket', options),
  'A store with a watch': (texts, { link }, options) => defineRecordStore(watchedStore(texts, link), options),
}

for (const [name, connect] of Object.entries(examples)) {
  const setup = linkedConformance(
    `${name}, as in docs/backends/any-store.md,`,
    recordStoreCapabilities,
    (storeClock) => {
      const texts = new Texts()
      return (process) => {
        const { clock, options } = process
        const { onBackgroundFailure } = options
        return connect(texts, process, { clock, onBackgroundFailure, leaseMs: 1000 }, storeClock)
      }
    },
  )
  playConformance({ ...setup, skip }, [
    'no evidence here: it frees an election by expiry alone',
    'no restartArbiter here: its store does not restart',
    ...new Set(skip.map(({ reason }) => reason)),
  ])
}
