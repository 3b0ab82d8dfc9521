/** In some plans the peers have no disks, and no list of each other. They find each other, and a restarted one is another replica. */
import type { Plan } from '../plan/plan.ts'
import { Stream } from '../plan/random-streams.ts'
import { asDeployment, DEPLOYMENT_MS } from './deployments.ts'

const SHARE_OF_PLANS = 0.1
/** They need a disk, or change the clock from which the tokens of the next cluster come. */
const OTHER_FAULTS = /^(disk|bit|clock-step|snapshot|restore)/

export function withDiscovery(plan: Plan, share = SHARE_OF_PLANS): Plan {
  const chance = new Stream(`${plan.seed} discovery`)
  if (plan.protocol !== 'raft' || plan.mode !== 'safety' || !chance.chance(share)) return plan
  if (plan.simulatedMs >= DEPLOYMENT_MS && plan.core.length >= 3 && chance.chance(0.5))
    return asDeployment(plan)
  return {
    ...plan,
    expect: plan.core.length >= 5 && chance.chance(0.5) ? 5 : 3,
    processes: plan.processes.map((process) => ({ ...process, wallOffsetMs: 0, isSynchronized: true })),
    actions: plan.actions.filter(({ type }) => !OTHER_FAULTS.test(type)),
  }
}
