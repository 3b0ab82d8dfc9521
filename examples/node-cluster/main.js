// PM2 does this with `pm2 start worker.js -i 3`.
import cluster from 'node:cluster'
import { fileURLToPath } from 'node:url'

cluster.setupPrimary({ exec: fileURLToPath(new URL('worker.js', import.meta.url)) })
for (let count = 0; count < 3; count++) cluster.fork()

let isStopping = false
const replace = () => {
  if (!isStopping) cluster.fork()
}
cluster.on('exit', () => {
  // Without a pause, a worker that cannot start would be forked in a tight loop.
  if (!isStopping) setTimeout(replace, 2000)
})

// The workers resign only if this process outlives them.
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => {
    isStopping = true
    // A terminal sends SIGINT to the workers itself.
    if (signal === 'SIGINT' && process.stdin.isTTY) return
    for (const worker of Object.values(cluster.workers)) worker.process.kill(signal)
  })
}
