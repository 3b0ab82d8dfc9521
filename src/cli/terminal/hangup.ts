/**
 * Whether the process runs under `nohup`. It should ignore SIGHUP then, but Node.js resets that at its start. Shells
 * name the program that they have started in the variable `_`.
 */
export const ignoresHangup = /(^|\/)nohup$/.test(process.env['_'] ?? '')

/** Leaves out SIGHUP if it is to be ignored, and catches it without doing anything: otherwise Node.js ends. */
export function withoutIgnored<Signal extends NodeJS.Signals>(signals: readonly Signal[]): readonly Signal[] {
  if (!ignoresHangup || !signals.some((signal) => signal === 'SIGHUP')) return signals
  process.on('SIGHUP', () => undefined)
  return signals.filter((signal) => signal !== 'SIGHUP')
}
