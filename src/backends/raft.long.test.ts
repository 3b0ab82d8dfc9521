import { it } from 'vitest'
import { playConformance } from '../../test/conformance/play.ts'
import { watchedTriggers } from '../../test/conformance/watched-triggers.ts'
import { raftConformance } from '../../test/support/embedded-conformance.ts'
import { runCase } from '../testing/conformance.ts'

playConformance(raftConformance('client'), [
  'no evidence here: a client does not listen, so no peer can see its connections refused',
])
playConformance(raftConformance('peer'), [
  'in token mode a silence of 2.5 heartbeats is evidence of death',
  'no delayReplies here: the gateway of a candidate is in its own process, so no reply is late',
  'no loseNextReply here: the gateway of a candidate is in its own process, so no reply is lost',
])

for (const definition of watchedTriggers)
  it.for(['client', 'peer'] as const)(`as a %s, ${definition.claim}`, async (role) => {
    await runCase(raftConformance(role), definition, 'time')
  })
