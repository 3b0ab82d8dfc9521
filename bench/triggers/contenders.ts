// The schedulers of the benchmark `jobs` that start a trigger at once, and Mandate on some other stores.
import { contenders as schedulers, mandate } from '../jobs/contenders.mjs'
import { stores } from '../servers/stores.mjs'

export const contenders = {
  'Mandate on PostgreSQL': schedulers['Mandate on PostgreSQL'],
  'Graphile Worker': schedulers['Graphile Worker'],
  'Mandate on Redis': schedulers['Mandate on Redis'],
  BullMQ: schedulers.BullMQ,
  'Mandate on etcd': mandate('etcd', 0, stores.etcd.options),
  'Mandate on MariaDB': mandate('mysql'),
  'Mandate on MongoDB': mandate('mongodb'),
}

export type ContenderName = keyof typeof contenders
