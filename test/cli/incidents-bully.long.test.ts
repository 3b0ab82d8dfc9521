import { startCluster } from '../support/incidents/cluster.ts'
import { testIncidents } from '../support/incidents/table.ts'

testIncidents('bully', () => startCluster('bully'))
