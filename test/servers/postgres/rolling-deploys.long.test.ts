import { onTestFinished } from 'vitest'
import { testRollingDeploys } from '../../support/deploys/rolling-deploys.ts'
import { testShellWorkerDeploys } from '../../support/deploys/shell-worker.ts'
import { PostgresServer } from '../postgres.ts'

async function startStore(): Promise<() => NodeJS.ProcessEnv> {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  return () => ({ MANDATE_BACKEND: server.url })
}

testRollingDeploys(startStore)
testShellWorkerDeploys(startStore)
