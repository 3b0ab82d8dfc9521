/** A peer of the demo, in a process of its own: it votes, campaigns, and writes lines to a ledger while it leads. */
import { subscribe } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { raft } from '../../../../backends/raft.ts'
import type { RaftBackend } from '../../../../backends/raft.ts'
// The public `createElection` would elect nobody on a drained machine.
import { createElection } from '../../../../election/election.ts'
import { segmentedFile } from '../../../../fencing/segmented-file.ts'
import { isMandateError } from '../../../../errors.ts'
import type { Election, Leadership } from '../../../../index.ts'
import { printError } from '../../../terminal/streams.ts'
import type { PeerCommand, PeerConfig, PeerEvent, Validity } from './events.ts'
import { monotonicMs } from './leadership-spans.ts'

const CHECK_EVERY_MS = 2
const CHECKS_PER_LINE = 10

let id = ''
let election: Election | undefined
let leadership: Leadership | undefined
let pausesAfterCheck = false
let tokenToPause: string | undefined

process.on('disconnect', () => process.exit(1))
process.once('message', (message) => {
  const config = message as PeerConfig
  const backend = raft({
    self: config.id,
    peers: config.peers,
    dataDir: config.dataDir,
    timing: config.timing,
    onBackgroundFailure: ({ during, error }) => printError(`${during}: ${String(error)}`),
  })
  id = config.id
  process.title = `mandate demo peer ${id}`
  process.on('message', (command) => void obey(command as PeerCommand, backend).catch(fail))
  backend.start().then(() => send({ event: 'ready' }), fail)
})

/** The event is written before this returns, so it arrives even if the process is killed or stopped right after. */
function send(event: PeerEvent): void {
  process.send?.(event)
}

function fail(error: unknown): never {
  const code = isMandateError(error) ? error.code : 'INTERNAL'
  send({ event: 'failed', code, message: error instanceof Error ? error.message : String(error) })
  process.exit(1)
}

async function obey(command: PeerCommand, backend: RaftBackend): Promise<void> {
  switch (command.do) {
    case 'campaign': {
      const { election: name, exclusivity, ledger } = command
      election = createElection({ name, backend, exclusivity, logger: false })
      // The demo pauses leaders until their lease has expired. They should campaign again when they resume.
      await election.lead((won) => lead(won, ledger), {
        onError: (error) => (isMandateError(error, 'LEADERSHIP_LOST') ? 'retry' : 'stop'),
      })
      break
    }
    case 'resign':
      await leadership?.resign()
      break
    case 'leave':
      await election?.close()
      send({ event: 'left' })
      break
    case 'pause':
      if (command.token !== undefined) tokenToPause = command.token
      else if (leadership === undefined) pause(null)
      else pausesAfterCheck = true
      break
    case 'cut':
    case 'heal':
      cutOff(command.do === 'cut')
      break
    default:
      command satisfies never
  }
}

async function lead(won: Leadership, ledger: string): Promise<void> {
  const token = won.token.toString()
  // This event is sent first, because it marks the end of the measured takeover.
  send({ event: 'leads', token })
  leadership = won
  let valid: Validity | null = null
  const isValid = (): boolean => {
    const before = monotonicMs()
    if (!won.isValid()) return false
    // The clock is read so that the span may be too short, but never too long.
    valid = { from: valid?.from ?? monotonicMs(), until: before }
    return true
  }
  isValid()
  // The demo kills processes, not the machine, so lines need not reach the disk.
  const opened = await segmentedFile(ledger, { sync: 'never' }).open(won.token)
  if (opened.is === 'refused') send({ event: 'refused', token, by: opened.by.toString() })
  while (opened.is === 'opened' && isValid()) {
    if (pausesAfterCheck || token === tokenToPause) pause(token)
    const result = await opened.writer.append(`written by ${id}`)
    isValid()
    if (result.is !== 'appended') {
      const event = result.is === 'refused' ? 'refused' : 'unconfirmed'
      send({ event, token, by: result.by.toString() })
      break
    }
    send({ event: 'wrote', token, number: result.number, remainingMs: won.remainingMs(), valid })
    for (let check = 0; check < CHECKS_PER_LINE && isValid(); check++) await sleep(CHECK_EVERY_MS)
  }
  if (opened.is === 'opened') await opened.writer.close()
  const reason = await won.lost
  leadership = undefined
  send({ event: 'lost', token, reason, valid })
  if (pausesAfterCheck) pause(null)
}

/** Returns after SIGCONT. */
function pause(token: string | null): void {
  pausesAfterCheck = false
  tokenToPause = undefined
  send({ event: 'signal', signal: 'SIGSTOP', token })
  process.kill(process.pid, 'SIGSTOP')
}

const sockets = new Set<Socket>()
let isCutOff = false

for (const channel of ['net.client.socket', 'net.server.socket']) {
  subscribe(channel, (message) => {
    const { socket } = message as { readonly socket: Socket }
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
    if (isCutOff) block(socket)
  })
}

/** Like a network that loses every packet: connections stay open, new ones are accepted, and nothing passes. */
function cutOff(isCut: boolean): void {
  if (isCut === isCutOff) return
  isCutOff = isCut
  for (const socket of sockets) {
    if (isCut) block(socket)
    else socket.resume().uncork()
  }
}

function block(socket: Socket): void {
  socket.pause().cork()
}
