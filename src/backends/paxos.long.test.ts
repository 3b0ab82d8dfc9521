import { playConformance } from '../../test/conformance/play.ts'
import { paxosConformance } from '../../test/support/embedded-conformance.ts'

playConformance(paxosConformance('client'), [
  'no evidence here: a client does not listen, so no peer can see its connections refused',
])
playConformance(paxosConformance('peer'), [
  'no delayReplies here: the gateway of a candidate is in its own process, so no reply is late',
  'no loseNextReply here: the gateway of a candidate is in its own process, so no reply is lost',
])
