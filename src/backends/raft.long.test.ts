import { playConformance } from '../../test/conformance/play.ts'
import { raftConformance } from '../../test/support/embedded-conformance.ts'

playConformance(raftConformance('client'), [
  'no evidence here: a client does not listen, so no peer can see its connections refused',
])
playConformance(raftConformance('peer'), [
  'in token mode a silence of 2.5 heartbeats is evidence of death',
  'no delayReplies here: the gateway of a candidate is in its own process, so no reply is late',
  'no loseNextReply here: the gateway of a candidate is in its own process, so no reply is lost',
])
