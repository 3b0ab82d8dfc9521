/** Which engines run, and with how many peers. */
import type { Player } from '../run/player.ts'
import { runEngines, type RunEngine } from '../../simulator/plan/run-link.ts'
import { createScenario, engineNames, type Scenario } from '../run/scenario.ts'

const sizes = Object.fromEntries([3, 4, 5, 6, 7].map((count) => [count, String(count)]))

interface SetUpProps {
  readonly player: Player
  /** Begins another run. */
  readonly onScenario: (scenario: Scenario) => void
}

export function SetUp({ player, onScenario }: SetUpProps) {
  const { scenario } = player
  const { plan, isGuarded } = scenario
  const [first = 'raft', second] = scenario.engines
  const exclusivity = plan.candidates[0]?.exclusivity ?? 'time'
  const peers = plan.peers.length
  const { seed } = plan
  const begin = (change: Parameters<typeof createScenario>[0]): void =>
    onScenario(createScenario({ ...scenario, peers, seed, exclusivity, ...change }))
  const select = (next: readonly (string | undefined)[]): void => {
    const engines = [...new Set(next)].filter((name) => runEngines.includes(name as RunEngine)) as RunEngine[]
    player.configure(({ modes: _, ...now }) => ({ ...now, engines }))
  }
  // One mode ends a comparison of two modes.
  const setMode = (mode: 'time' | 'token'): void =>
    player.configure(({ modes: _, ...now }) => ({
      ...now,
      engines: [...new Set(now.engines)],
      plan: { ...now.plan, candidates: now.plan.candidates.map((one) => ({ ...one, exclusivity: mode })) },
    }))
  const others = Object.fromEntries(
    Object.entries(engineNames).filter(([name]) => name !== first || name === second),
  )
  return (
    <fieldset class="set-up">
      <legend>Set up</legend>
      <Choice
        label="Algorithm"
        value={first}
        options={engineNames}
        onChoose={(one) => select([one, second])}
      />
      <Choice
        label="Beside it"
        value={second ?? ''}
        options={{ '': 'nothing', ...others }}
        onChoose={(other) => select([first, other])}
      />
      <Choice
        label="Peers"
        value={String(peers)}
        options={sizes}
        onChoose={(count) => begin({ peers: Number(count) })}
      />
      <Choice
        label="A dead leader is replaced"
        value={exclusivity}
        options={{ time: 'after its lease: time mode', token: 'at once: token mode' }}
        onChoose={(mode) => setMode(mode as 'time' | 'token')}
      />
      {exclusivity === 'token' && (
        <small>Token mode allows two leaders at once, so the resource has to refuse old tokens.</small>
      )}
      <label class="tick">
        <input
          type="checkbox"
          checked={isGuarded}
          onChange={() => player.configure((now) => ({ ...now, isGuarded: !isGuarded }))}
        />
        <span>The resource refuses old tokens</span>
      </label>
      <button type="button" onClick={() => begin({ seed: String(Number(seed) + 1) })}>
        Another run, by chance
      </button>
    </fieldset>
  )
}

interface ChoiceProps {
  readonly label: string
  readonly value: string
  /** Texts by value. */
  readonly options: Readonly<Record<string, string>>
  readonly onChoose: (value: string) => void
}

function Choice({ label, value, options, onChoose }: ChoiceProps) {
  return (
    <label>
      <span>{label}</span>
      <select value={value} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
        {Object.entries(options).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}
