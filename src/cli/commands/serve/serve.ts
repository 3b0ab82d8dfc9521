/** `mandate serve NAME`: a candidate that answers over HTTP whether it leads, for programs in any language. */
import { MandateError } from '../../../errors.ts'
import { closingMs, isEmbedded } from '../../../url/description.ts'
import type { CommandContext } from '../../config/command.ts'
import { fileOf, requireBackend, resolveConfig, valuesOf, wantsJson } from '../../config/config.ts'
import type { Resolved } from '../../config/config.ts'
import { checkElectionName } from '../../../input/election-name.ts'
import { unusedHealthSettings } from '../../config/health-settings.ts'
import { exitCode, exitCodeOf } from '../../terminal/exit-codes.ts'
import { explain } from '../../reporting/explain.ts'
import { hasTokens } from '../../reporting/has-tokens.ts'
import { httpAccess } from '../../http/access.ts'
import type { HttpAccess } from '../../http/access.ts'
import { healthOfPeer } from '../../peers/peer-health.ts'
import { clientHint, pitfallsOf } from '../../peers/pitfalls.ts'
import { reportSparingly, storeAnswers } from '../../reporting/throttled-report.ts'
import { RunLog } from '../run/run-log.ts'
import { untilStopped } from '../../terminal/until-stopped.ts'
import { missingElection, translateOldFlags } from './old-flags.ts'
import { Service } from './service.ts'
import { StoreObserver } from './store-observer.ts'
import { backendFrom } from '../../../url/backend-from.ts'

export async function serve(given: CommandContext): Promise<number> {
  const stopped = untilStopped()
  const read = await fileOf(given)
  // Report a faulty file first, because it may be the one that enables the old flags.
  if (read.problems.length > 0) await resolveConfig(given, read)
  const context = translateOldFlags(given, read.file?.values)
  const [election] = context.operands
  if (election !== undefined) checkElectionName(election)
  const resolved = await resolveConfig(context, read)
  if (election === undefined && !resolved.observe.value) throw missingElection()
  const { id = '', logFormat: format, logLevel: level } = valuesOf(resolved)
  const log = new RunLog({ election: election ?? '', id, format, level, env: process.env })
  log.takeWarnings()
  try {
    const access = httpAccess(resolved, context, (text) => log.warn('settings', text))
    for (const text of context.warnings ?? []) log.warn('settings', text)
    for (const text of unusedHealthSettings(resolved, 'serve')) log.warn('settings', text)
    const starting =
      election === undefined
        ? StoreObserver.open({ description: requireBackend(resolved), access, log, json: wantsJson(context) })
        : startService(context, resolved, access, log)
    // A module's `createBackend` may wait for its server forever, so a signal must be able to interrupt it.
    const isModule = resolved.backend.value?.type === 'module'
    const service = await (isModule ? Promise.race([starting, stopped]) : starting)
    const signal = typeof service === 'string' ? service : await service.run(stopped)
    log.end({ code: exitCode.done, whose: 'mandate', why: `asked to stop by ${signal}` })
    return exitCode.done
  } catch (error) {
    if (format !== 'json') throw error
    const code = exitCodeOf(error)
    log.end({ code, whose: 'mandate', why: 'see the error', details: explain(error) })
    return code
  }
}

async function startService(
  context: CommandContext,
  resolved: Resolved,
  access: HttpAccess,
  log: RunLog,
): Promise<Service> {
  const { validFor } = resolved
  if (validFor.value === 0) {
    const message = `valid-for is 0 (${validFor.source}): every response would expire immediately. Write at least 100ms.`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'valid-for', value: 0 })
  }
  const description = requireBackend(resolved)
  const [election = ''] = context.operands
  // For embedded clusters, the quorum watch reports the recovery instead.
  const isBack = isEmbedded(description) ? undefined : () => storeAnswers(backend, election)
  const report = reportSparingly((text) => log.warn('background', text), isBack)
  let service: Service | undefined
  const backend = await backendFrom(description, {
    onBackgroundFailure: (failure) => {
      if (failure.fromHealthCheck === true) return log.unhealthy(failure.error)
      service?.backendFailed(failure)
      report(failure)
    },
    warn: (text) => log.warn('backend', text),
    leaseMs: resolved.lease.value,
    onlyVotes: resolved.observe.value,
  })
  if (!hasTokens(backend)) {
    const message =
      'mandate serve answers with a fencing token, and with quorum=false there is none: each part of a split network has a ' +
      'leader. Use a quorum, or mandate run.'
    throw new MandateError('UNSUPPORTED', message, { feature: 'an advisory election' })
  }
  const id = resolved.id.value ?? backend.defaultCandidateId ?? `candidate-${backend.env.random.id()}`
  log.identify(id)
  for (const text of pitfallsOf(description)) log.warn('settings', text)
  const plan = {
    ...valuesOf(resolved),
    id,
    election,
    access,
    leaseMs: resolved.lease.value ?? backend.timing.leaseMs,
    closingMs: closingMs(description),
    json: wantsJson(context),
    hint: clientHint(description),
    peer: healthOfPeer(description, backend),
  }
  return (service = new Service(plan, backend, log))
}
