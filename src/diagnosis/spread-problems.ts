/** What to do about a spread that `spread-reports.ts` has found wrong. */
import { printable } from '../input/control-characters.ts'
import { mandateCommand, quoted } from '../input/shell-command.ts'
import { forgetting } from './members.ts'
import { counted, type Problem } from './problems.ts'
import type { SpreadReport } from './spread-reports.ts'
import { titleOf } from './subjects.ts'

export function spreadProblem({ name, member, health, failingKeys, replicas }: SpreadReport): Problem {
  const problem = (headline: string, advice: string): Problem => ({
    kind: 'spread',
    headline: `${member?.name ?? name} ${headline}`,
    description: `${member === undefined ? `Spread '${name}'` : titleOf(member)} ${health.reason}`,
    advice: `${advice} To check again:`,
    command: `mandate status ${quoted(printable(member?.application ?? name))} --check`,
  })
  switch (health.cause ?? 'unled-keys') {
    case 'broken-replica': {
      const id = replicas.find(({ steppedAside }) => steppedAside)?.id
      return problem('has a broken replica', `Repair and restart ${id}, or wait until it tries again.`)
    }
    case 'failing-keys':
      return problem(
        `has ${counted(failingKeys, 'failing key')}`,
        `Fix the cause, or leave the key out of ${member === undefined ? 'setKeys()' : "the spread's keys"}. Keys are retried within 30 s, and count as failing until they have run for a minute.`,
      )
    case 'failing-loader':
      return problem(
        'cannot load its keys',
        'Until a replica has loaded them, it starts no new key and stops no removed one. Repair the function that loads them, and give its query a time limit. If a call hangs, restart the replica.',
      )
    case 'no-plan': {
      const noPlan = problem('has no plan', 'Start a replica, unless one is just taking over.')
      if (replicas.length > 0) return noPlan
      return { ...noPlan, alternative: member === undefined ? dismissing(name) : forgetting(member) }
    }
    case 'unhealthy':
      return problem('has no healthy replica', 'Repair what the health check tests.')
    case 'unled-keys':
      return problem(
        'has unled keys',
        `A handover ends within a lease. If this lasts, ${member === undefined ? 'call setKeys() on every replica' : 'check in the logs that every replica can load the keys'}.`,
      )
  }
}

function dismissing(spread: string) {
  return {
    advice: 'If it was stopped on purpose, dismiss it:',
    command: printable(mandateCommand('spread dismiss', [spread])),
  }
}
