/** The flags of `mandate manifests`. */
import type { Flag } from '../../config/command.ts'

export const manifestFlags: readonly Flag[] = [
  ['--namespace <namespace>', 'where everything goes (default: default)'],
  ['--image <image>', 'the program (default: NAME:latest)'],
  [
    '--command <command>',
    'what mandate run starts, split at blanks outside of quotes (default: node main.js)',
  ],
  ['--sidecar', 'put mandate serve beside the program, instead of mandate run around it'],
  ['--jobs <names>', 'for a program that uses mandate/jobs: its jobs, separated by commas'],
  ['--mandate-image <image>', 'of the sidecar: build deploy/Dockerfile'],
  ['--probes', 'let mandate run answer a readiness probe, and with metrics; needs a Secret'],
  ['--replicas <count>', 'how many pods; a standby needs 2 (default: 2)'],
  ['--preset <preset>', 'fast, default or calm: 1 s, 15 s or 137 s of lease'],
  ['--service', "label the leader's pod, and add a Service that selects it"],
  ['--events', 'write events on the Lease'],
  ['--flow-schema', "add a FlowSchema: renewals pass through the API server's queue for elections"],
  ['--out <folder>', 'write one file an object there, and a kustomization'],
]
