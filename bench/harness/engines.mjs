// The embedded engines, by the name that rows and candidates use.
import { bully } from '../../dist/src/backends/bully.js'
import { paxos } from '../../dist/src/backends/paxos.js'
import { raft } from '../../dist/src/backends/raft.js'

export const engines = { raft, paxos, bully }
