/** Stories about leases, clocks and tokens. */
import { createScenario } from '../run/scenario.ts'
import type { Story } from '../run/story.ts'
import {
  apart,
  ask,
  awake,
  crash,
  hasLateWrite,
  hasRole,
  isCut,
  isLed,
  isWhole,
  lives,
  of,
  slow,
  split,
  tell,
} from './story-parts.ts'

export const pausedLeader: Story = {
  id: 'paused-leader',
  title: 'The paused leader and the token',
  scenario: () => createScenario({ actions: [{ at: 2020, type: 'pause', process: '@holder', forMs: 2500 }] }),
  fromMs: 1700,
  steps: [
    tell(
      'The leader checks that it leads, works for a moment, and writes. Again and again.',
      lives('paused', 1),
    ),
    tell(
      'In the middle of this work it stops: a full host, a debugger, a closed laptop. It has checked, and not yet written.',
      isLed,
    ),
    tell('Its lease ran out, and another one leads and writes.', lives('paused', 0)),
    ask(
      'The old leader wakes up. It has checked already, so it writes. What becomes of that write?',
      ['It is taken', 'It is refused'],
      1,
      'The resource has seen a higher token, and refuses. No check in the leader itself could have prevented this write.',
      of(({ now }, { history }) => history.marks.some(({ atMs }) => now > atMs + 100)),
    ),
    tell(
      'To see the harm, untick “The resource refuses old tokens” under “Set up”, and go back to 4.5 s.',
      of(({ now }) => now > 5200),
    ),
  ],
}

export const timeOrToken: Story = {
  id: 'time-or-token',
  title: 'Waiting for leases, or not',
  scenario: () =>
    createScenario({
      engines: ['raft', 'raft'],
      modes: ['time', 'token'],
      actions: [apart, split(3020, ['@holder'], ['*'], 3000)],
    }),
  fromMs: 2800,
  steps: [
    tell(
      'Two clusters with the same fate. In time mode a successor waits for the lease, in token mode it does not.',
      isCut,
    ),
    tell(
      'The leader is cut off. It cannot know that yet, and goes on.',
      of((run) => awake(run) === 2, 1),
    ),
    ask(
      'In token mode there are two leaders now. Who keeps the old one from doing harm?',
      ['The new leader', 'The resource', 'Nobody'],
      1,
      'Each write shows a token, and the resource refuses the older one. So this mode is for work that is guarded in this way.',
      of((run) => awake(run) === 0),
    ),
    tell('In time mode the old leader stops by itself, at the end of its lease.', isLed),
    tell('Only then comes the next one. That took longer, and there were never two.', isWhole),
  ],
}

export const rivalProposers: Story = {
  id: 'paxos',
  title: 'Two proposers in PaxosLease',
  scenario: () => createScenario({ engines: ['paxos'], peers: 5, actions: [slow, crash(3000, '@holder')] }),
  fromMs: 2800,
  steps: [
    tell('PaxosLease needs no log. Five peers support one leader, which is about to die.', lives('dead', 1)),
    tell(
      'The others keep their word until its lease is over.',
      of((run) => run.peers()[0]?.role === 'proposes'),
    ),
    tell(
      'p1 proposes first. It picks ballot 5, and asks the others to promise that they will refuse lower ones.',
      of((run) => hasRole(run, 'proposes') === 2 && run.peers()[2]?.round === 'ballot 6'),
    ),
    tell(
      'p3 proposes too, with ballot 6. A majority promises ballot 5 to p1, and then ballot 6 to p3.',
      of((run) => run.peers().filter(({ round }) => round === 'ballot 6').length === 3),
    ),
    ask(
      'p1 was first, and now asks to be accepted. Who wins?',
      ['p1', 'p3', 'Both'],
      1,
      'The others have promised ballot 6 in the meantime, so they refuse p1. A promise is not yet a lease.',
      of((run) => hasRole(run, 'supports p3') > 0),
    ),
    tell('p1 gives up. No higher ballot has come in between, so a majority accepts p3.', isLed),
    tell(
      'p3 leads, and p5 proposes too late. Two majorities always share a peer, so no two proposers can both win.',
      of((run) => hasRole(run, 'supports p3') === 4),
    ),
  ],
}

export const drift: Story = {
  id: 'drift',
  title: 'A clock that is too slow',
  scenario: () =>
    createScenario({
      seed: '5',
      clockRates: [1, 0.75, 1],
      actions: [apart, split(3000, ['@holder'], ['*'], 3000)],
    }),
  fromMs: 2800,
  steps: [
    tell(
      'Leases need clocks that run alike. The clock of this leader runs at three quarters of the right speed.',
      isCut,
    ),
    tell(
      'It is cut off. It will stop after one second, by its own clock.',
      of((run) => awake(run) === 2),
    ),
    ask(
      'There are two leaders. How long is a second of the old one for the others?',
      ['0.75 seconds', '1.33 seconds'],
      1,
      'So it leads for a third longer than they wait. Mandate allows for a thousandth, and real clocks are better than that.',
      hasLateWrite('unnoticed'),
    ),
    tell(
      'The resource takes one more write of the old leader. That overwrites nothing newer, because its successor has not written yet.',
      hasLateWrite('refused'),
    ),
    tell(
      'Now the successor has written. The resource has seen the higher token, and refuses the old leader.',
      isLed,
    ),
    tell(
      'The old leader has stopped at last. Its clock failed, but the token kept the writes in order.',
      isWhole,
    ),
  ],
}
