# Three replicas, and the database in which they elect.
services:
  app:
    image: node:26
    # Your own image has the application in it.
    volumes: ['../..:/app:ro']
    working_dir: /app
    command: node examples/start-stop/main.js
    environment:
      DATABASE_URL: postgres://postgres:example@database/postgres
    deploy: { replicas: 3 }
    restart: unless-stopped
    depends_on:
      database: { condition: service_healthy }
    # Passes signals on. Without it, the first process of a container ignores those that it does not handle.
    init: true
    # Longer than a lease, so that a leader can stop its work.
    stop_grace_period: 15s
  database:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: example
    healthcheck:
      test: pg_isready -U postgres
      interval: 1s
