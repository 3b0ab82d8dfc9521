/**
 * The entry of `mandate`. Commands that run until they are stopped catch signals before anything heavy is imported, so
 * that they also end in order while they start.
 */
import { printable } from '../input/control-characters.ts'
import { exitCodeOfSignal } from './terminal/exit-codes.ts'
import { flushLogs } from './terminal/log-queue.ts'
import { becomeInit, isFirstProcess } from './commands/run/init-script.ts'
import { readable } from './terminal/error-text.ts'
import { hideSecrets } from '../input/secrets.ts'
import { SignalInbox } from './terminal/signals.ts'
import { printInBackground, replaceProcessStreams } from './terminal/streams.ts'
import { stopCatching, untilStopped } from './terminal/until-stopped.ts'

// The first process of a container gets only the signals that it catches.
for (const signal of isFirstProcess() ? (['SIGTERM', 'SIGINT'] as const) : []) {
  process.on(signal, () => {
    if (process.listenerCount(signal) === 1) process.exit(exitCodeOfSignal(signal))
  })
}

const args = process.argv.slice(2)
if (args[0] === 'run') {
  becomeInit()
  replaceProcessStreams()
}
const inbox = args[0] === 'run' ? new SignalInbox() : undefined
const isServer = args[0] === 'serve' || args[0] === 'peer'
if (isServer) {
  void untilStopped()
  printInBackground()
}

// A defect must not look like the exit code of the wrapped command. The guard ends that command.
process.on('uncaughtException', (error: unknown) => {
  const lines = (error instanceof Error && error.stack !== undefined ? error.stack : readable(error)).split(
    '\n',
  )
  const told = hideSecrets(lines.map(printable).join('\n  '))
  process.stderr.write(`mandate: ${told}\nmandate: exit 125 is mandate's own: a defect\n`)
  process.exit(125)
})

void import('./program.ts')
  .then(({ main }) => main(args, inbox))
  .then(async (code) => {
    // Node does not exit while a write waits for a full pipe.
    if (isServer && !(await flushLogs())) stopCatching()
    // A backend that does not close must not keep this process.
    process.exit(code)
  })
