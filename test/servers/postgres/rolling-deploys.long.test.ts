import { onTestFinished } from 'vitest'
import { testRollingDeploys } from '../../support/deploys/rolling-deploys.ts'
import { PostgresServer } from '../postgres.ts'

testRollingDeploys(async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  return () => ({ MANDATE_BACKEND: server.url })
})
