/** The HTTP routes that report who leads. */
import { printableJson } from '../../../input/control-characters.ts'
import type { EventStreams } from '../../http/event-streams.ts'
import type { Answer } from '../../http/http-server.ts'
import { envelope, json } from '../../http/router.ts'
import type { Route } from '../../http/router.ts'
import { routeFields } from '../../json/fields.ts'
import { written } from '../../json/written.ts'
import type { ElectionJson, ElectionView } from './election-view.ts'
import type { Compat } from '../../config/http-settings.ts'

export interface ElectionRoutesOptions {
  readonly view: ElectionView
  readonly streams: EventStreams
  readonly compat?: Compat | undefined
  /** The command's name, which is included in its responses. */
  readonly command: string
}

export function electionRoutes(options: ElectionRoutesOptions): ReadonlyMap<string, Route> {
  const { command, view, streams, compat } = options
  const path = `/v1/elections/${encodeURIComponent(view.election)}`
  const routes = new Map<string, Route>([
    ['/leader', () => leader(options)],
    [path, () => json(command, 200, publicJson(view.answer()))],
    [`${path}/events`, (request) => streams.answer(request, command, () => eventOf(command, view))],
  ])
  if (compat !== undefined) {
    // Programs expect what the old sidecar returned: always status 200, and '' if no leader is known.
    routes.set('/', () => ({ status: 200, body: printableJson({ name: view.answer().leader?.id ?? '' }) }))
    routes.set('/isLeader', () => ({
      status: 200,
      body: `{"isLeader": ${view.answer().candidate?.leads === true}}`,
    }))
  }
  return routes
}

/** The status code also says whether this candidate leads, for load balancers, probes and `curl -f`. */
function leader({ command, view }: ElectionRoutesOptions): Answer {
  const answer = view.answer()
  return json(command, answer.candidate?.leads === true ? 200 : 503, publicJson(answer))
}

/** Returns an event for the stream. */
export function eventOf(command: string, view: ElectionView): object {
  return envelope(command, publicJson(view.forEvent()))
}

const publicJson = (state: ElectionJson): object => written(routeFields['/leader'], state)
