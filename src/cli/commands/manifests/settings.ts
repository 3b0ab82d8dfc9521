/** The settings of `mandate manifests`. */
import { anyText, oneOf, toggle, wholeNumber, type SettingTable } from '../../config/setting.ts'

export const manifestSettings = {
  namespace: {
    flag: '--namespace <namespace>',
    help: 'where everything goes',
    fallback: 'default',
    ...anyText,
  },
  image: { flag: '--image <image>', help: 'the program (default: NAME:latest)', ...anyText },
  command: {
    flag: '--command <command>',
    help: 'what mandate run starts, split at blanks outside of quotes',
    fallback: 'node main.js',
    ...anyText,
  },
  sidecar: {
    flag: '--sidecar',
    help: 'put mandate serve beside the program, instead of mandate run around it',
    ...toggle,
  },
  jobs: {
    flag: '--jobs <names>',
    help: 'for a program that uses mandate/jobs: its jobs, separated by commas',
    fallback: '',
    ...anyText,
  },
  mandateImage: {
    flag: '--mandate-image <image>',
    help: 'of the sidecar: build deploy/Dockerfile',
    ...anyText,
  },
  probes: {
    flag: '--probes',
    help: 'let mandate run answer a readiness probe, and with metrics; needs a Secret',
    ...toggle,
  },
  replicas: {
    flag: '--replicas <count>',
    help: 'how many pods; a standby needs 2',
    fallback: 2,
    ...wholeNumber(1, 1000),
  },
  preset: {
    flag: '--preset <preset>',
    help: 'fast, default or calm: 1 s, 15 s or 137 s of lease',
    fallback: 'default',
    ...oneOf('preset', ['fast', 'default', 'calm']),
  },
  service: {
    flag: '--service',
    help: "label the leader's pod, and add a Service that selects it",
    ...toggle,
  },
  events: { flag: '--events', help: 'write events on the Lease', ...toggle },
  flowSchema: {
    flag: '--flow-schema',
    help: "add a FlowSchema: renewals pass through the API server's queue for elections",
    ...toggle,
  },
  out: { flag: '--out <folder>', help: 'write one file an object there, and a kustomization', ...anyText },
} satisfies SettingTable
