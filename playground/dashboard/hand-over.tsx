/** Lets an operator ask a leader to resign, or to name the next one. */
import { useState } from 'preact/hooks'
import type { Operations, PicturedLeader } from '../../src/cli/http/dashboard/picture.ts'
import { handOver } from './server.ts'

interface HandOverProps {
  readonly leaders: readonly PicturedLeader[]
  readonly operations: Operations
}

export function HandOver({ leaders, operations }: HandOverProps) {
  const [election, setElection] = useState('')
  const [to, setTo] = useState('')
  const [result, setResult] = useState('')
  const [isBusy, setBusy] = useState(false)
  const chosen = leaders.find((each) => each.election === election) ?? leaders[0]
  const request = async (): Promise<void> => {
    if (chosen === undefined) return
    const next = to === '' ? 'another candidate' : `'${to}'`
    if (!confirm(`'${chosen.leader}' stops its work, and ${next} leads '${chosen.election}'. Go on?`)) return
    setBusy(true)
    setResult('The leader is asked …')
    const answer = handOver(chosen.election, chosen.token, to)
    setResult(await answer.catch(() => 'This process does not answer. The leader may have been asked.'))
    setTo('')
    setBusy(false)
  }
  return (
    <form
      class="hand-over"
      aria-label="Hand over"
      onSubmit={(event) => {
        event.preventDefault()
        void request()
      }}
    >
      {chosen !== undefined && (
        <>
          {leaders.length > 1 && (
            <select
              aria-label="Election"
              value={chosen.election}
              onChange={({ currentTarget: { value } }) => setElection(value)}
            >
              {leaders.map((each) => (
                <option key={each.election}>{each.election}</option>
              ))}
            </select>
          )}
          {operations.transfer && (
            <label>
              {'Next leader '}
              <input
                list="waiting"
                placeholder="any candidate"
                value={to}
                onInput={({ currentTarget: { value } }) => setTo(value.trim())}
              />
              <datalist id="waiting">
                {chosen.waiting.map((id) => (
                  <option key={id} value={id} />
                ))}
              </datalist>
            </label>
          )}
          <button disabled={isBusy}>
            {to === '' ? `Ask ${chosen.leader} to resign` : `Transfer from ${chosen.leader} to ${to}`}
          </button>
        </>
      )}
      <p role="status">{result}</p>
    </form>
  )
}
