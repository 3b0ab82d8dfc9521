import { Cluster } from '../cli/cluster.ts'
import { testRollingDeploys } from '../support/deploys/rolling-deploys.ts'

// The replicas are the voters, so each deploy restarts the store too.
testRollingDeploys(async (stage) => {
  const { url } = await Cluster.plan(stage, '?timing=calm')
  return (id) => ({ MANDATE_BACKEND: url, MANDATE_SELF: id, MANDATE_DATA: `data/${id}` })
})
