import { playConformance } from '../../../../../test/conformance/play.ts'
import { classicBullyConformance } from '../../../../../test/support/embedded-conformance.ts'

playConformance(classicBullyConformance(), [
  'no delayReplies here: the gateway of a candidate is in its own process, so no reply is late',
  'no loseNextReply here: the gateway of a candidate is in its own process, so no reply is lost',
  'it may have two leaders',
  'its leaderships have a rank and no token',
  'a disconnected peer is a part of the network, and has a leader',
])
