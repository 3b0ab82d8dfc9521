# Three replicas that elect among themselves, without a database.
services:
  billing:
    image: node:26
    # Your own image has mandate and your program in it.
    volumes: ['../..:/app:ro']
    command: node /app/bin/mandate.js run billing --stop-timeout 15s -- sh -c 'echo "$$HOSTNAME works"; exec sleep infinity'
    environment:
      MANDATE_BACKEND: raft://?discover=dns:billing:7401&expect=3&bootstrap=auto&secret-file=/run/secrets/peers
    secrets: [peers]
    # `mandate run` exits when the program does.
    restart: unless-stopped
    # For the program to stop, and for another replica to take over the vote.
    stop_grace_period: 30s
secrets:
  peers: { file: ./secret }
