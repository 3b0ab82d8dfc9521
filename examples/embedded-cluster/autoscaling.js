import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { raft } from 'mandate/raft'

const { SECRET_FILE = '/etc/billing/secret' } = process.env
// Instances that stop are named, too, because they may still vote.
const filters = [
  'Name=tag:aws:autoscaling:groupName,Values=billing',
  'Name=instance-state-name,Values=pending,running,stopping,shutting-down',
]
const query = 'Reservations[].Instances[].PrivateIpAddress'

/** Each instance needs the command `aws`, and the right `ec2:DescribeInstances`. */
export async function discover() {
  const args = ['ec2', 'describe-instances', '--filters', ...filters, '--query', query, '--output', 'json']
  const { stdout } = await promisify(execFile)('aws', args)
  return JSON.parse(stdout).map((address) => `${address}:7401`)
}

export const backend = raft({
  discover,
  expect: 3,
  bootstrap: 'auto',
  cluster: 'billing',
  listen: '0.0.0.0:7401',
  secretFile: SECRET_FILE,
})
