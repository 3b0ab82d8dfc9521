/** What a line of the log is about. A logger that has `child()` gets those fields that apply. */
export interface LogFields {
  /** The `name` of the election, the jobs or the spread. */
  readonly election?: string | undefined
  readonly job?: string | undefined
  /** The key of a spread. */
  readonly key?: string | undefined
  /** The tick of a run, in ISO 8601. */
  readonly tick?: string | undefined
  readonly attempt?: number | undefined
  /** The `code` of the error, such as `JOB_MISSED` or `ECONNRESET`. */
  readonly code?: string | undefined
}

/**
 * Binds `fields` to a logger that has `child()`. pino, winston and bunyan agree on that method, but not on where fields
 * belong among the arguments of `warn()`. Any other logger is returned as it is, and so is one whose `child()` means
 * something else.
 */
export function withFields<Logger extends { warn(message: string): void }>(
  logger: Logger,
  fields: LogFields,
): Logger {
  const defined = Object.entries(fields).filter(([, value]) => value !== undefined)
  if (defined.length === 0) return logger
  try {
    const child = (logger as { child?(fields: object): Logger | undefined }).child?.(
      Object.fromEntries(defined),
    )
    return typeof child?.warn === 'function' ? child : logger
  } catch {
    return logger
  }
}
