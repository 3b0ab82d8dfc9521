/** `mandate peer`: a peer that votes, and does not campaign. */
import { ownPlace } from '../../../embedded/drivers/raft/replica-identity.ts'
import { reportOf } from '../../../embedded/drivers/report/cluster-report.ts'
import { MandateError } from '../../../errors.ts'
import type { CommandContext } from '../../config/command.ts'
import { requireBackend, resolveConfig, wantsJson } from '../../config/config.ts'
import { isEmbedded, type BackendDescription } from '../../../url/description.ts'
import { ClusterOverview } from '../cluster-overview.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import { httpAccessIfAsked } from '../../http/access.ts'
import { startHttp } from '../../http/start-http.ts'
import { PeerHealth } from '../peer-health.ts'
import { pitfallsOf } from '../pitfalls.ts'
import { isEmbeddedBackend } from '../cluster-identity.ts'
import { watchQuorum } from '../quorum-watch.ts'
import { readable } from '../../../redaction/error-text.ts'
import { reportSparingly } from '../../reporting/throttled-report.ts'
import { printResult } from '../../json/print-result.ts'
import { print, printNotice } from '../../terminal/streams.ts'
import { untilStopped } from '../../terminal/until-stopped.ts'
import { orAborted } from '../../../waiting/abort.ts'
import { backendFrom } from '../../../url/backend-from.ts'

export async function peer(context: CommandContext): Promise<number> {
  const resolved = await resolveConfig(context)
  const description = requireBackend(resolved)
  const identity = identityOf(description)
  const access = httpAccessIfAsked(resolved, context, printNotice)
  const stopped = untilStopped()
  const health = new PeerHealth(identity.id, identity.expect)
  const report = reportSparingly(printNotice)
  const failure = new AbortController()
  const backend = await backendFrom(description, {
    onBackgroundFailure: (each) => {
      health.backendFailed()
      if (each.stopped === true) failure.abort(each.error)
      else report(each)
    },
    warn: printNotice,
    leaseMs: resolved.lease.value,
    onlyVotes: true,
  })
  for (const text of pitfallsOf(description)) printNotice(text)
  const dashboard = new ClusterOverview(backend)
  const server =
    access &&
    (await startHttp(access, {
      command: 'peer',
      leaseMs: backend.timing.leaseMs,
      live: () => undefined,
      ready: () => health.notReady(),
      metrics: () => health.metrics(),
      overview: () => dashboard.current(),
      operated: {
        backend,
        election: null,
        requested(line) {
          dashboard.expire()
          printNotice(line)
        },
      },
      failed: (error) => printNotice(`http: ${readable(error)}`),
    }))
  try {
    await backend.start()
    try {
      if (wantsJson(context))
        printResult('peer', { ...identity, expect: identity.expect, url: server?.url ?? null })
      else print(readyLine(identity, server?.url))
    } catch (error) {
      // A full disk for the log output must not take a voter out of the cluster.
      printNotice(readable(error))
    }
    const watch = isEmbeddedBackend(backend)
      ? watchQuorum(backend, printNotice, undefined, (view) => {
          health.update(view)
          if (access !== undefined) dashboard.update(reportOf(backend, view, undefined, Date.now()))
        })
      : undefined
    watch?.start()
    // If the peer has stopped, this process is useless. It exits, so that its supervisor can restart it once the disk
    // has room.
    await orAborted(stopped, failure.signal)
    health.stop()
    watch?.stop()
    await backend.close()
  } finally {
    await server?.close()
  }
  failure.signal.throwIfAborted()
  return exitCode.done
}

interface Identity {
  readonly id: string
  readonly address: string
  readonly dataDir: string
  readonly expect?: number
}

function readyLine({ id, address, dataDir }: Identity, url: string | undefined): string {
  const http = url === undefined ? '' : `, metrics on ${url}/metrics`
  return `peer ${id} is ready on ${address}, data in ${dataDir || 'memory'}${http}`
}

function identityOf(description: BackendDescription): Identity {
  if (!isEmbedded(description)) {
    const message = `'mandate peer' runs a peer of an embedded cluster; ${description.type} has none. Use raft:// or paxos://`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'backend', value: description.type })
  }
  const { self, peers, listen, dataDir, discover, expect } = description
  if (discover !== undefined) {
    if (expect !== undefined) {
      const place = ownPlace({ discover, self, listen })
      return { id: place.self, address: place.listen ?? '', dataDir: dataDir ?? '', expect }
    }
    const message = 'How many replicas vote? Add the number to the URL, such as expect=3.'
    throw new MandateError('INVALID_OPTIONS', message, { option: 'expect' })
  }
  if (self === undefined) {
    const message = `Which peer is this one? Pass --self ${Object.keys(peers).join(' or ')}.`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'self' })
  }
  return { id: self, address: listen ?? peers[self] ?? '', dataDir: dataDir ?? '' }
}
