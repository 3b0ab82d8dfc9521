import { onTestFinished } from 'vitest'
import { testRelayDeploys } from '../../support/deploys/relay.ts'
import { testRollingDeploys } from '../../support/deploys/rolling-deploys.ts'
import { testShellWorkerDeploys } from '../../support/deploys/shell-worker.ts'
import { PostgresServer } from '../postgres.ts'

async function startServer(): Promise<string> {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  return server.url
}

async function startStore(): Promise<() => NodeJS.ProcessEnv> {
  const url = await startServer()
  return () => ({ MANDATE_BACKEND: url })
}

testRollingDeploys(startStore)
testShellWorkerDeploys(startStore)
testRelayDeploys(startServer)
