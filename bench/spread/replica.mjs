// One replica, or one voter of Raft. It tells its parent when the work of each key starts and stops.
import { subscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { Socket } from 'node:net'
import { createElection, shutdownSignal } from 'mandate'
import { createSpread } from 'mandate/spread'
import { now } from '../harness/figures.mjs'

const { id, name, store, role, settleMs } = JSON.parse(process.argv[2])
const events = []
const flush = () => new Promise((resolve) => process.send(events.splice(0), resolve))

function tell(type, facts) {
  if (events.push({ type, at: now(), ...facts }) === 1) setImmediate(() => void flush())
}

// A write to the network is the one measure of a request that all three backends have in common.
for (const method of ['_write', '_writev']) {
  const write = Socket.prototype[method]
  Socket.prototype[method] = function (...args) {
    tell('request')
    return write.apply(this, args)
  }
}

const { [store.kind]: open } = await import(`mandate/${store.kind}`)
const backend = open({
  ...store.options,
  onBackgroundFailure: ({ error }) => tell('failure', { message: error.message }),
})
const common = { backend, candidate: { id }, logger: false }
const signal = shutdownSignal()

async function work(key, leadership) {
  tell('start', { key, token: String(leadership.token) })
  await leadership.lost
  tell('stop', { key })
}

const roles = {
  async spread(keys) {
    const spread = createSpread({ ...common, name, settleMs })
    spread.setKeys(keys)
    await Promise.all([spread.lead(work, { signal }), spread.joined.then(() => tell('joined'))])
  },
  // What users write without a spread: every replica campaigns for every key.
  async elections(keys) {
    const lead = (key) => createElection({ ...common, name: key }).lead((held) => work(key, held), { signal })
    tell('joined')
    await Promise.all(keys.map(lead))
  },
  async voter() {
    await backend.start()
    tell('joined')
    await once(signal, 'abort')
  },
}

subscribe('mandate:elected', ({ election }) => election.endsWith('.spread.plan') && tell('planner'))
process.on('disconnect', () => process.exit())
const [keys] = await once(process, 'message')
await roles[role](keys)
await backend.close()
await flush()
process.exit()
