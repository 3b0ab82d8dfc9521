// Stands in for a real price feed. It sends a price every second, and hangs up after 90 seconds.
import { WebSocketServer } from 'ws'

new WebSocketServer({ host: '127.0.0.1', port: 8090 }).on('connection', (socket) => {
  const sending = setInterval(() => socket.send((100 + Math.random()).toFixed(2)), 1000)
  const hangingUp = setTimeout(() => socket.close(), 90_000)
  socket.on('error', console.error)
  socket.on('close', () => {
    clearInterval(sending)
    clearTimeout(hangingUp)
  })
})
