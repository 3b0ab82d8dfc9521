/** Counts the messages of one candidate's election on the diagnostics channels. */
import { listen } from './channels.ts'
import type { ChannelMessages } from './channels.ts'
import { Counter, Histogram } from './prometheus-text.ts'
import type { Labels, MetricFamily } from './prometheus-text.ts'

export interface ElectionMetricsOptions {
  readonly election: string
  readonly candidateId: string
  readonly leaseMs: number
  /** Reads a monotonic clock, in ms. */
  readonly nowMs: () => number
}

/** The histogram's bounds, as fractions of the lease. Healthy renewals leave about two thirds. */
const MARGIN_BOUNDS = [0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1]

export class ElectionMetrics {
  readonly #options: ElectionMetricsOptions
  readonly #labels: Labels
  readonly #campaigns = new Counter()
  readonly #wins = new Counter()
  readonly #losses = new Counter()
  readonly #renewals = new Counter()
  readonly #slowRenewals = new Counter()
  readonly #margin = new Histogram(MARGIN_BOUNDS)
  /** The current token, and when its lease ends according to the latest renewal. */
  #held: { readonly token: string; readonly untilMs: number } | undefined
  readonly #unsubscribe: (() => void)[]

  constructor(options: ElectionMetricsOptions) {
    this.#options = options
    this.#labels = { election: options.election }
    this.#unsubscribe = [
      this.#on('mandate:campaign', () => this.#campaigns.add(this.#labels)),
      this.#on('mandate:elected', () => this.#wins.add(this.#labels)),
      this.#on('mandate:renewed', (message) => this.#renewed(message)),
      this.#on('mandate:slow-renewal', () => this.#slowRenewals.add({ name: options.election })),
      this.#on('mandate:lost', ({ reason }) => this.#losses.add({ ...this.#labels, reason })),
    ]
  }

  stop(): void {
    for (const unsubscribeOne of this.#unsubscribe.splice(0)) unsubscribeOne()
  }

  families(): readonly MetricFamily[] {
    const labels = this.#labels
    return [
      this.#slowRenewals.family(
        'leader_election_slowpath_total',
        "Renewals that had to read the record again before they could be written (client-go's slow path).",
        [{ name: this.#options.election }],
      ),
      this.#campaigns.family('mandate_campaigns_total', 'Candidacies begun.', [labels]),
      this.#wins.family('mandate_elections_won_total', 'Elections won.', [labels]),
      this.#losses.family(
        'mandate_leaderships_ended_total',
        'Leaderships that ended, by reason.',
        ['resigned', 'expired'].map((reason) => ({ ...labels, reason })),
      ),
      this.#renewals.family('mandate_renewals_total', 'Renewals of leaderships.', [labels]),
      this.#margin.family(
        'mandate_renewal_margin_ratio',
        'The fraction of the lease that was left at each renewal. Values near 0 warn of a loss.',
        labels,
      ),
    ]
  }

  #renewed({ token, remainingMs }: ChannelMessages['mandate:renewed']): void {
    const nowMs = this.#options.nowMs()
    this.#renewals.add(this.#labels)
    if (this.#held?.token === token)
      this.#margin.observe(Math.max(0, this.#held.untilMs - nowMs) / this.#options.leaseMs)
    this.#held = { token, untilMs: nowMs + remainingMs }
  }

  #on<Name extends `mandate:${'campaign' | 'elected' | 'renewed' | 'slow-renewal' | 'lost'}`>(
    name: Name,
    receive: (message: ChannelMessages[Name]) => void,
  ): () => void {
    const { election, candidateId } = this.#options
    return listen(name, (message) => {
      if (message.election === election && message.candidateId === candidateId) receive(message)
    })
  }
}
