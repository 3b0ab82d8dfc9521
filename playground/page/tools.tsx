/** The tools that change peers and links. A click on a peer uses the chosen tool, or undoes its effect. */
import type { MessageFacts, Pair, PeerFacts } from '../view/facts.ts'
import { isCutOff, withLinkToggled, withPeerToggled } from '../run/cut-off.ts'
import type { Player } from '../run/player.ts'
import type { Run } from '../run/run.ts'
import { NEVER_MS, withDeed, withRestarts } from '../run/scenario.ts'

export const tools = {
  kill: 'kill',
  pause: 'pause',
  part: 'cut off',
  clock: 'slow its clock',
} as const
export type Tool = keyof typeof tools

/** Far beyond the drift that the timing allows for. */
const SLOW_CLOCK = 0.7

/** The effect of a click on the peer, as text. */
export function deedOf(tool: Tool, player: Player, { id, life, clockRate }: PeerFacts): string {
  if (life === 'dead') return 'restart'
  if (tool === 'pause') return life === 'paused' ? 'wake up' : 'pause'
  if (tool === 'clock') return clockRate === 1 ? 'slow its clock' : 'set its clock right'
  if (tool === 'part') return isCutOff(player.lanes[0]!.run, id) ? 'connect' : 'cut off'
  return 'kill'
}

export function press(tool: Tool, player: Player, run: Run, peer: PeerFacts): void {
  const { id: process, life, clockRate } = peer
  player.change((scenario, atMs) => {
    if (life === 'dead') return withRestarts(scenario, atMs, run.killedAtMs(process))
    if (life === 'paused' && tool === 'pause') return withDeed(scenario, atMs, { type: 'start', process })
    if (tool === 'kill') return withDeed(scenario, atMs, { type: 'crash', process, backAfterMs: null })
    if (tool === 'pause') return withDeed(scenario, atMs, { type: 'pause', process, forMs: NEVER_MS })
    if (tool === 'clock')
      return withDeed(scenario, atMs, { type: 'skew', process, rate: clockRate === 1 ? SLOW_CLOCK : 1 })
    return withPeerToggled(scenario, atMs, player.lanes[0]!.run, process)
  })
}

export function toggleLink(player: Player, [one, other]: Pair): void {
  const ids = idsOf(player)
  const link = [ids[one]!, ids[other]!] as const
  player.change((scenario, atMs) => withLinkToggled(scenario, atMs, player.lanes[0]!.run, link))
}

/** Its way is cut until it should have arrived. */
export function loseMessage(player: Player, run: Run, { key, from, to }: MessageFacts): void {
  const ids = idsOf(player)
  const ways = [[ids[from]!, ids[to]!]] as const
  player.change((scenario, atMs) => {
    const forMs = (run.arrivalOf(key) ?? atMs) - atMs + 0.1
    return withDeed(scenario, atMs, { type: 'cut', ways, forMs })
  })
}

function idsOf({ scenario }: Player): string[] {
  return scenario.plan.peers.map(({ name }) => name)
}

interface ToolsProps {
  readonly tool: Tool
  readonly onTool: (tool: Tool) => void
}

export function Tools({ tool, onTool }: ToolsProps) {
  return (
    <fieldset class="tools">
      <legend>Click a peer to</legend>
      {Object.entries(tools).map(([name, text]) => (
        <label key={name}>
          <input type="radio" name="tool" checked={tool === name} onChange={() => onTool(name as Tool)} />
          <span>{text}</span>
        </label>
      ))}
      <small>A second click undoes it.</small>
    </fieldset>
  )
}
