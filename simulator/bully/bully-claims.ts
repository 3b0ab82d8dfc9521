/** Claims about a bully with a quorum, checked at each event. */
import type { BullyMessage, BullyRecord } from '../../src/embedded/protocols/bully/types.ts'
import type { Withdrawal } from '../../src/embedded/protocols/support/types.ts'
import type { Leadership } from '../bare/candidate.ts'
import { about } from '../bare/leadership-claims.ts'
import { SupportClaims } from '../bare/support-claims.ts'
import type { CorePlan } from '../core/core-plan.ts'

const names = ['elected-by-majority', 'one-vote-per-epoch', 'durable-before-told'] as const

/** The state of one voter over all its runs. */
interface Ballots {
  /** By election and epoch, the session that got the vote, as soon as the record is passed to the disk. */
  readonly votes: Map<string, string>
  /** The records on its disk: a line for each vote and reopening. */
  readonly durable: Set<string>
}

export class BullyClaims extends SupportClaims<(typeof names)[number]> {
  readonly #ballots: readonly Ballots[]

  constructor(plan: CorePlan, now: () => number) {
    super(names, plan, now)
    this.#ballots = plan.peers.map(() => ({ votes: new Map(), durable: new Set() }))
  }

  /** A majority agreed to the next epoch. */
  protected override hasMovedOn({ session, epoch }: Withdrawal): boolean {
    return this.#known(`reopened ${session} ${epoch + 1}`) >= this.majority
  }

  /** The number of disks that have it. */
  #known(line: string): number {
    return this.#ballots.filter(({ durable }) => durable.has(line)).length
  }

  override elected(leadership: Leadership): void {
    const { plan, token, session } = leadership
    const voters = this.#known(voteLine(plan.election, token, session))
    this.ensure(voters >= this.majority, 'elected-by-majority', () => {
      return `${about(leadership)} by ${voters} of ${this.#ballots.length} durable votes`
    })
    super.elected(leadership)
  }

  override started(voter: number): void {
    super.started(voter)
    const { votes, durable } = this.#of(voter)
    votes.clear()
    for (const line of durable) {
      const [type, election, epoch, session = ''] = line.split(' ')
      if (type === 'vote') votes.set(`${election} ${epoch}`, session)
    }
  }

  /** Called when a record is passed to the disk. */
  persists(voter: number, record: BullyRecord): void {
    if (record.type === 'withdrawal') this.withdraws(voter, record.withdrawal)
    if (record.type !== 'vote') return
    const { election, ballot } = record
    const { votes } = this.#of(voter)
    const key = `${election} ${ballot.epoch}`
    const { session } = ballot.stand.of
    const before = votes.get(key)
    this.ensure(before === undefined || before === session, 'one-vote-per-epoch', () => {
      return `peer ${voter + 1} votes for ${session} in epoch ${ballot.epoch} of '${election}', and voted for ${before}`
    })
    votes.set(key, session)
  }

  durable(voter: number, record: BullyRecord): void {
    this.#of(voter).durable.add(lineOf(record))
    if (record.type === 'withdrawal') this.withdrew(voter, record.withdrawal)
  }

  /** Called before a message is sent. */
  says(voter: number, message: BullyMessage): void {
    switch (message.type) {
      case 'keepalive-ack':
      case 'keepalive-refusal':
      case 'withdraw-answer':
        this.tells(voter, message)
        return
      case 'vote-reply':
        if (message.granted)
          this.#ensureDurable(voter, voteLine(message.election, message.epoch, message.session))
        return
      case 'open-reply':
        if (message.is === 'open' && message.epoch > 1)
          this.#ensureDurable(voter, `reopened ${message.session} ${message.epoch}`)
        return
      default:
    }
  }

  #ensureDurable(voter: number, line: string): void {
    this.ensure(this.#of(voter).durable.has(line), 'durable-before-told', () => {
      return `peer ${voter + 1} sends '${line}' at ${this.now()}, which is not on its disk`
    })
  }

  #of(voter: number): Ballots {
    return this.#ballots[voter] as Ballots
  }
}

function lineOf(record: BullyRecord): string {
  if (record.type === 'vote')
    return voteLine(record.election, record.ballot.epoch, record.ballot.stand.of.session)
  return `${record.type} ${record.withdrawal.session} ${record.withdrawal.epoch}`
}

function voteLine(election: string, epoch: number, session: string): string {
  return `vote ${election} ${epoch} ${session}`
}
