/** The stories. Their faults come at fixed times, their texts follow what the cores do then. */
import { createScenario } from '../run/scenario.ts'
import type { Story } from '../run/story.ts'
import { drift, pausedLeader, rivalProposers, timeOrToken } from './lease-stories.ts'
import {
  ask,
  awake,
  crash,
  hasRole,
  isCut,
  isLed,
  isVacant,
  isWhole,
  lives,
  of,
  slow,
  split,
  tell,
  yesOrNo,
} from './story-parts.ts'

export const stories: readonly Story[] = [
  {
    id: 'first-election',
    title: 'A first election',
    scenario: () => createScenario(),
    fromMs: 200,
    steps: [
      tell(
        'Three processes have just started. Each waits for a leader, and each for another random time.',
        of((run) => hasRole(run, 'asks around') > 0),
      ),
      ask(
        'The first one has waited long enough, and asks for votes. How many of the other two must agree?',
        ['Both', 'One', 'None'],
        1,
        'With its own vote, that is two of three: a majority. Two majorities always have a peer in common, so only one candidate can win.',
        of((run) => hasRole(run, 'keeps the log') > 0),
      ),
      tell(
        'The winner keeps the log. All three now ask it for the same thing: to lead. It writes down who was first.',
        isLed,
      ),
      tell(
        'A majority has stored that entry, so the leader is elected. The place of the entry in the log is its token.',
        of(({ resource }) => resource.newest !== null),
      ),
      tell(
        'It shows the token with each write. The ring around it is its lease, which the others renew all the time.',
        of((run) => run.now > 1500),
      ),
    ],
  },
  {
    id: 'crash',
    title: 'The leader dies',
    scenario: () => createScenario({ actions: [crash(3000, '@holder', 4000)] }),
    fromMs: 2700,
    steps: [
      tell('A leader works, and the others renew its lease. In a moment it will die.', lives('dead', 1)),
      tell(
        'It is gone, without a word. Its lease goes on draining.',
        of((run) => run.peers().some(({ life, lease }) => life === 'dead' && (lease?.rest ?? 1) < 0.6)),
      ),
      ask(
        'The others have noticed the silence. Why does none of them take over at once?',
        ['They are too slow', 'It may still be alive', 'They have to vote first'],
        1,
        'They may vote on who keeps the log, but no vote ends a lease. A leader that is cut off is just as silent, and may still be working, so they wait.',
        isLed,
      ),
      tell(
        'The lease is over, a majority agrees, and another one leads. Its token is higher than the one before.',
        lives('dead', 0),
      ),
      tell(
        'The old leader is back. It learns what it missed, and follows.',
        of((run) => new Set(run.peers().map(({ log }) => log?.committed)).size === 1),
      ),
    ],
  },
  {
    id: 'majority',
    title: 'Why a majority',
    scenario: () =>
      createScenario({
        peers: 5,
        actions: [crash(2000, '@holder'), crash(5000, '@holder'), crash(8000, '@holder', 4000)],
      }),
    fromMs: 1700,
    steps: [
      tell('Five peers, and a leader that is about to die.', lives('dead', 1)),
      tell('Four are left. They wait for the end of its lease.', isLed),
      tell('Another one leads. It will die as well.', lives('dead', 2)),
      tell('Three of five are left, which is still a majority.', isLed),
      tell('They elect a third leader. It is the next to die.', lives('dead', 3)),
      ask(
        'Two of five are left, and can reach each other. Will one of them lead?',
        yesOrNo,
        1,
        'The three others could be alive elsewhere, and have a leader of their own. Two peers cannot rule that out.',
        lives('dead', 2),
      ),
      tell('One is back. Three of five can agree again.', isLed),
      tell(
        'No data was lost, and no two ever led at once.',
        of(({ now }) => now > 14_500),
      ),
    ],
  },
  {
    id: 'split-vote',
    title: 'A split vote',
    scenario: () => createScenario({ seed: '29', peers: 4, actions: [slow, crash(3000, '@raft')] }),
    fromMs: 2900,
    steps: [
      tell('Four peers with a slow network. The one that keeps the log is about to die.', lives('dead', 1)),
      tell(
        'The others wait, each for a random time. Mostly one of them is clearly the first to ask for votes.',
        of((run) => hasRole(run, 'candidate') > 1),
      ),
      ask(
        'This time two ask at almost the same moment. Each votes for itself, and one voter is left. Who wins?',
        ['The first to ask', 'Nobody', 'Both'],
        1,
        'Four peers need three votes, and neither gets more than two. Both give up, and wait for another random time.',
        of((run) => run.peers().some(({ life, role }) => life === 'running' && role === 'keeps the log')),
      ),
      tell('In the next term one is first, and wins. With fast messages this hardly ever happens.', isLed),
    ],
  },
  pausedLeader,
  timeOrToken,
  {
    id: 'partition',
    title: 'A cluster in two parts',
    scenario: () =>
      createScenario({ peers: 5, actions: [split(2000, ['p1', 'p5'], ['p2', 'p3', 'p4'], 4000)] }),
    fromMs: 1800,
    steps: [
      tell('Five peers. In a moment the network will break into two parts.', isCut),
      ask(
        'The leader is in the part of two. Both parts are healthy. Can both have a leader?',
        yesOrNo,
        1,
        'The leader needs the support of three to renew its lease, and can reach only one. It will have to stop.',
        isVacant,
      ),
      tell('Its lease is over, so it has stopped by itself. Nobody had to tell it.', isLed),
      tell('The part of three is a majority, and has a new leader.', isWhole),
      tell(
        'The network is whole again. The old leader sees the higher token, and follows.',
        of(({ now }) => now > 7000),
      ),
    ],
  },
  {
    id: 'pre-vote',
    title: 'The peer that comes back',
    scenario: () => createScenario({ actions: [split(2000, ['p1'], ['p2', 'p3'], 5000)] }),
    fromMs: 1800,
    steps: [
      tell('One follower is about to lose its network.', isCut),
      tell(
        'It receives nothing from a leader.',
        of((run) => hasRole(run, 'asks around') > 0),
      ),
      tell(
        'It asks whether the others would vote for it, again and again. No question arrives. Watch its term.',
        isWhole,
      ),
      ask(
        'The network is back. Will the peer depose the leader, after all its attempts?',
        yesOrNo,
        1,
        'It only asked whether it could win, and kept its term. In plain Raft its term would have grown, and everybody would have had to vote again.',
        of((run) => hasRole(run, 'follower') === 2),
      ),
      tell(
        'The leader has led all the time.',
        of(({ now }) => now > 7800),
      ),
    ],
  },
  rivalProposers,
  {
    id: 'bully',
    title: 'Bully and its two leaders',
    scenario: () =>
      createScenario({
        engines: ['bully', 'classic'],
        peers: 5,
        actions: [split(2000, ['p4', 'p5'], ['p1', 'p2', 'p3'], 3000)],
      }),
    fromMs: 1800,
    steps: [
      tell(
        'The bully algorithm of 1982, with a quorum and without. The network will break into parts of two and three.',
        isCut,
      ),
      ask(
        'One of them will have two leaders. Which one?',
        ['Bully with a quorum', 'Classic bully'],
        1,
        'With a quorum, a leader needs three of five to renew its lease. This one has only two, so it will stop by itself.',
        isVacant,
      ),
      tell('On the left it has stopped, and the part of three may elect another one.', isLed),
      tell(
        'On the right, the classic bully asks those whom it can reach, and needs nobody else.',
        of((run) => awake(run) === 2, 1),
      ),
      tell(
        'So each part has a leader. Instead of a token it has a rank: 2.3 means epoch 2, and the peer p3.',
        isWhole,
      ),
      tell(
        'The parts meet again. On the right the higher number wins, whatever the ranks, so p3 gives way to p5.',
        of((run) => run.peers()[4]?.lease?.token === 'rank 3.5', 1),
      ),
      tell(
        'On the right, p5 leads with the new rank 3.5. On the left, p3 stays the leader, because a majority renews its lease.',
        of(({ now }) => now > 5800),
      ),
    ],
  },
  drift,
]
