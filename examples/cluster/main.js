// PM2 does this with `pm2 start worker.js -i 3`.
import cluster from 'node:cluster'
import { fileURLToPath } from 'node:url'

cluster.setupPrimary({ exec: fileURLToPath(new URL('worker.js', import.meta.url)) })
for (let count = 0; count < 3; count++) cluster.fork()

const replace = () => cluster.fork()
cluster.on('exit', replace)
// The terminal sends SIGINT to the workers itself. They resign only if this process outlives them.
process.once('SIGINT', () => cluster.off('exit', replace))
process.once('SIGTERM', () => {
  cluster.off('exit', replace)
  for (const worker of Object.values(cluster.workers)) worker.process.kill('SIGTERM')
})
