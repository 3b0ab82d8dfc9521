/** The state of a run in a sentence. It has no numbers that change all the time, because screen readers read it out. */
import type { Lane } from '../run/history.ts'

export interface Narrated {
  readonly text: string
  readonly isAlarming: boolean
}

export function narrate({ run, history }: Lane): Narrated {
  const peers = run.peers()
  const leading = run.leading().map(({ peer, leadership }) => ({
    id: peers[peer]!.id,
    life: peers[peer]!.life,
    token: run.tokenName(leadership.token),
  }))
  const [first] = leading
  if (first !== undefined && leading.length > 1) {
    const names = leading.map(({ id, token }) => `${id} with ${token}`).join(' and ')
    const harm = run.resource.isGuarded
      ? 'The resource refuses writes of the older one.'
      : 'Nothing keeps the older leader from doing harm.'
    return { text: `Two lead at once: ${names}. ${harm}`, isAlarming: true }
  }
  if (first?.life === 'paused')
    return calm(
      `${first.id} stands still, and will go on as the leader when it wakes up before its lease ends.`,
    )
  if (first !== undefined) {
    const gapMs = history.gapMs(run.now)
    const since = gapMs === 0 ? '' : `, ${(gapMs / 1000).toFixed(2)} s after the last leader`
    return calm(`${first.id} leads with ${first.token}${since}.`)
  }
  const running = peers.filter(({ life }) => life === 'running')
  if (run.engine !== 'classic' && running.length <= peers.length / 2)
    return calm(`${running.length} of ${peers.length} peers run. That is not a majority, so nobody may lead.`)
  const asking = peers.find(({ role }) => ['asks around', 'candidate', 'asks', 'proposes'].includes(role))
  if (asking !== undefined) return calm(`${asking.id} asks the others for their votes.`)
  const late = peers.find(({ lease }) => lease !== null)
  if (late !== undefined) {
    const what = late.life === 'dead' ? 'is dead' : 'led'
    return calm(
      `${late.id} ${what}, but the others cannot be sure that it stopped. They wait for the end of its lease.`,
    )
  }
  const keeper = running.find(({ role }) => role === 'keeps the log')
  if (keeper !== undefined)
    return calm(`${keeper.id} keeps the log now. A majority has to store who leads next.`)
  return calm(history.wasLed(run.now) ? 'Nobody leads.' : 'Nobody leads yet.')
}

function calm(text: string): Narrated {
  return { text, isAlarming: false }
}
