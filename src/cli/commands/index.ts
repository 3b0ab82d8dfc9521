/** Every command of `mandate`, with its flags and the file that it is in. */
import type { CommandSpec, Flag } from '../config/command.ts'
import { manifestFlags } from './manifests/flags.ts'
import { oldFlags } from './serve/old-flags.ts'
import { settingKeys } from '../config/settings.ts'
import type { SettingKey } from '../config/settings.ts'

const backend: Flag = [
  '--backend <url>',
  'what arbitrates, such as raft://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403',
]
const config: Flag = ['--config <file>', 'a YAML or JSON file with settings']
const self: Flag = ['--self <id>', 'which peer of the backend this process is']
const data: Flag = ['--data <folder>', "the folder of this peer's log"]
const wait: Flag = [
  '--wait <duration>',
  'give up with exit code 75 when it is not done by then (default: 10s)',
]
const ifToken: Flag = [
  '--if-token <token>',
  'only if the leader has this token, as `mandate status` shows it; else exit 1',
]
const drainFolder: Flag = [
  '--drain-folder <path>',
  'the folder that marks this machine as drained; the candidates need it as MANDATE_DRAIN_FOLDER (default: /var/lib/mandate/drained)',
]
/** For commands that answer over HTTP only if they are asked to. */
const httpFlags: readonly Flag[] = [
  ['--http <host:port>', 'answer /livez, /readyz and /metrics there; off loopback a token is needed'],
  ['--http-token-file <file>', 'holds the bearer token that requests must bring'],
  ['--http-operator-token-file <file>', 'holds another bearer token, which may also ask leaders to resign'],
  ['--http-insecure', 'answer off loopback without a token'],
]
const json: Flag = ['--json', 'answer on stdout in JSON']

const runSettings = [
  'id',
  'priority',
  'metadata',
  'exclusivity',
  'lease',
  'grace',
  'wait',
  'onLoss',
  'restart',
  'shell',
  'killSignal',
  'health',
  'healthInterval',
  'healthTimeout',
  'healthFailures',
  'healthSuccesses',
  'logLevel',
  'logFormat',
] as const satisfies readonly SettingKey[]

const serveSettings = [
  'id',
  'priority',
  'metadata',
  'exclusivity',
  'lease',
  'http',
  'httpTokenFile',
  'httpOperatorTokenFile',
  'httpInsecure',
  'validFor',
  'livezTolerance',
  'compat',
  'observe',
  'logLevel',
  'logFormat',
] as const satisfies readonly SettingKey[]

export const commands: readonly CommandSpec[] = [
  {
    usage: 'run <name>',
    summary: 'run a command for as long as this process leads; one of the replicas does at a time',
    settings: runSettings,
    extra: [backend, self, data, ...httpFlags, config],
    examples: [
      'mandate run billing --backend raft://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403 --self a --data ./data/a -- node job.js',
      "mandate run backup --wait 30s --on-loss exit -- sh -c 'pg_dump -f /backup/db.sql db && sleep 90'",
      "mandate run report --shell -- 'make report | mail ops'",
    ],
    load: async () => (await import('./run/run.ts')).run,
  },
  {
    usage: 'serve [name]',
    summary:
      'stand for election, and answer over HTTP whether this process leads: a sidecar for any language',
    settings: serveSettings,
    extra: [backend, self, data, config, json, ...oldFlags],
    examples: [
      'mandate serve billing --backend k8s://jobs',
      'curl -fsS http://127.0.0.1:4040/leader && ./only-on-the-leader',
      'mandate serve --compat leader-elector --election=billing --http=localhost:4040',
    ],
    load: async () => (await import('./serve/serve.ts')).serve,
  },
  {
    usage: 'peer',
    summary: 'vote in a cluster without standing for anything',
    settings: ['lease'],
    extra: [backend, self, data, ...httpFlags, config, json],
    examples: [
      'mandate peer --backend raft://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403 --self c --data ./data/c',
    ],
    load: async () => (await import('./peer.ts')).peer,
  },
  {
    usage: 'observe <name>',
    summary: 'print who leads, now and at every change',
    settings: [],
    extra: [backend, config, json],
    examples: ['mandate observe billing', 'mandate observe billing --json | jq -r .leader.id'],
    load: async () => (await import('./observe.ts')).observe,
  },
  {
    usage: 'leader <name>',
    summary: "print the leader's id; exit 1 if there is none",
    settings: [],
    extra: [backend, config, json],
    examples: ['mandate leader billing', 'test "$(mandate leader billing)" = worker-7 && echo mine'],
    load: async () => (await import('./leader.ts')).leader,
  },
  {
    usage: 'status [name]',
    summary: 'show the cluster and its elections; exit 1 without a quorum, 69 if nobody answers',
    settings: [],
    extra: [
      [
        '--wait [duration]',
        'return once every peer answers and has caught up, so that the next one can be restarted; exit 75 if that takes longer (default: 2m); MANDATE_WAIT does not apply',
      ],
      backend,
      config,
      json,
    ],
    examples: ['mandate status', 'mandate status billing --json', 'mandate status --wait 1m'],
    load: async () => (await import('./status.ts')).status,
  },
  {
    usage: 'members [change] [peers...]',
    summary:
      'show which peers of a Raft cluster vote; add <id=host:port…>, remove <id…> or replace <old> <new=host:port>',
    settings: [],
    extra: [wait, backend, config, json],
    examples: [
      'mandate members',
      'mandate members add d=10.0.0.4:7401 e=10.0.0.5:7401',
      'mandate members replace c d=10.0.0.4:7401',
    ],
    load: async () => (await import('./members.ts')).members,
  },
  {
    usage: 'bootstrap',
    summary: 'found a cluster with the replicas that run, where they find each other (discover=…)',
    settings: [],
    extra: [backend, config, json],
    examples: ['mandate bootstrap --backend "raft://?discover=dns:billing-peers:7401&expect=3"'],
    load: async () => (await import('./bootstrap.ts')).bootstrap,
  },
  {
    usage: 'recover',
    summary:
      'give up the voters that are missing, if too few are left for a quorum; the others found a new cluster with those that run',
    settings: [],
    extra: [['--yes', 'do it: the missing voters never return'], backend, config, json],
    examples: ['mandate recover', 'mandate recover --yes'],
    load: async () => (await import('./recover.ts')).recover,
  },
  {
    usage: 'demo',
    summary:
      'real peers on this machine: live on a terminal, a measured story elsewhere; exit 1 if a promise was broken',
    settings: [],
    extra: [
      ['--exclusivity <mode>', 'time, token or both (default: both; live, both means time)'],
      ['--timing <preset>', 'fast or default (default: fast)'],
      ['--peers <count>', '3 or 5 (default: 3)'],
      json,
      ['--raw <file>', 'write every event of every process there, as NDJSON'],
    ],
    examples: ['mandate demo', "mandate demo --json | jq '.steps[] | {step, failoverMs}'"],
    load: async () => (await import('./demo/demo.ts')).demo,
  },
  {
    usage: 'playground',
    summary: 'a page for your browser: watch peers elect a leader, and break what you like',
    settings: [],
    extra: [['--port <number>', 'where it listens on this machine; 0: any free port (default: 4041)'], json],
    examples: ['mandate playground', 'mandate playground --port 0'],
    load: async () => (await import('./playground.ts')).playground,
  },
  {
    usage: 'simulate',
    summary: 'the whole stack under simulated faults, checked at every step; exit 1 on a violation',
    settings: [],
    extra: [
      ['--seeds <count>', 'how many runs (default: 100, or as many as --wall allows)'],
      ['--simulated <duration>', 'simulated time of each run (default: 10m)'],
      ['--wall <duration>', 'start no run after this much real time'],
      ['--first-seed <number>', 'the seed of the first run (default: 1)'],
      ['--peers <range>', 'such as 5 or 3-7 (default: 3-7)'],
      ['--faults <list>', 'none, network, disk, process, clock, api, all, storm (default: all)'],
      ['--level <level>', 'full, or core: the pure cores alone, faster (default: full)'],
      ['--explore', 'instead: every state of the pure cores within bounds'],
      ['--mutants', 'instead: plant known bugs and see that each is caught (needs a clone)'],
      ['--protocol <name>', 'raft, paxos or bully (default: raft)'],
      ['--workers <count>', 'threads (default: one a core)'],
      ['--record <file>', 'note totals there; a later run goes on behind them'],
      json,
    ],
    examples: [
      'mandate simulate --wall 8m',
      'mandate simulate --seeds 1000 --faults storm --simulated 1m --record storm.ndjson',
      'mandate simulate --level core --seeds 1000 --faults storm --simulated 1m',
      'mandate simulate --explore',
    ],
    load: async () => (await import('../../../simulator/command/simulate.ts')).simulate,
  },
  {
    usage: 'compare',
    summary: 'the embedded engines under the same faults, side by side',
    settings: [],
    extra: [
      ['--peers <count>', 'of each cluster, 3 to 9 (default: 3)'],
      ['--engine <name>', 'raft, paxos, bully or all (default: all)'],
      ['--environment <name>', 'simulator, processes (of this machine) or both (default: both, minutes)'],
      ['--trials <count>', 'of each kind of failover (default: 100 simulated, 5 with processes)'],
      ['--seed <number>', 'the same seed gives the same simulated figures (default: 1)'],
      ['--timing <preset>', 'fast or default (default: fast)'],
      json,
    ],
    examples: [
      'mandate compare --environment simulator',
      'mandate compare --timing default --peers 5 --json',
    ],
    load: async () => (await import('../../../simulator/compare/compare.ts')).compare,
  },
  {
    usage: 'resign <name>',
    summary:
      'ask the leader to give up: it stops its work, then whoever waits leads; exit 1 if nobody leads, 75 if it takes too long',
    settings: [],
    extra: [wait, ifToken, backend, config, json],
    examples: ['mandate resign billing', 'mandate resign billing --if-token 42 --wait 1m --json'],
    load: async () => (await import('./operator.ts')).resign,
  },
  {
    usage: 'transfer <name>',
    summary:
      'ask the leader to hand over to a candidate that waits; exit 1 if that one does not stand, 75 if it takes too long',
    settings: [],
    extra: [
      ['--to <id>', 'the candidate that shall lead; it must be waiting'],
      wait,
      ifToken,
      backend,
      config,
      json,
    ],
    examples: [
      'mandate transfer billing --to worker-7',
      'mandate transfer billing --to worker-7 --json | jq .to.token',
    ],
    load: async () => (await import('./operator.ts')).transfer,
  },
  {
    usage: 'doctor [name]',
    summary:
      'check this machine and the backend, and say what to do; exit 1 for a problem. Without a name it holds a test election',
    settings: [],
    extra: [backend, self, data, config, json],
    examples: [
      'mandate doctor --backend etcd://127.0.0.1',
      'mandate doctor --self a --data ./data/a --json | jq ".checks[] | select(.ok | not)"',
    ],
    load: async () => (await import('./doctor/doctor.ts')).doctor,
  },
  {
    usage: 'drain',
    summary:
      'keep every candidate of this machine from leading, and wait until others do its jobs; exit 75 if that takes too long',
    settings: [],
    extra: [['--wait <duration>', 'how long to wait for the jobs (default: 1m)'], drainFolder, config, json],
    examples: ['mandate drain && reboot', 'mandate drain --wait 5m --json'],
    load: async () => (await import('./drain.ts')).drain,
  },
  {
    usage: 'undrain',
    summary: 'let the candidates of this machine lead again',
    settings: [],
    extra: [drainFolder, json],
    examples: ['mandate undrain'],
    load: async () => (await import('./drain.ts')).undrain,
  },
  {
    usage: 'manifests <name>',
    summary: 'print what an election needs on Kubernetes: service account, role, deployment',
    settings: [],
    extra: [...manifestFlags, json],
    examples: [
      'mandate manifests billing --namespace jobs --image billing:1.4 --command "node main.js" | kubectl apply -f -',
      'mandate manifests billing --sidecar --service --out ./deploy && kubectl apply -k ./deploy',
    ],
    load: async () => (await import('./manifests/manifests.ts')).manifests,
  },
  {
    usage: 'key <role>',
    summary:
      'make a key for a client of an embedded cluster: it may observe, or also lead, or also change leaders',
    settings: [],
    extra: [
      ['--secret-file <file>', 'the secret of the cluster'],
      ['--name <name>', 'of the process that gets the key; two names make two keys'],
    ],
    examples: [
      'mandate key observer --secret-file secret > dashboard.key',
      'mandate key candidate --name web-1 --secret-file secret',
    ],
    load: async () => (await import('./key.ts')).key,
  },
  {
    usage: 'config print',
    summary: 'show every setting with its value and where it came from',
    settings: settingKeys,
    extra: [backend, self, data, config, json],
    examples: ['mandate config print --config mandate.yaml', 'MANDATE_LEASE=5s mandate config print --json'],
    load: async () => (await import('./config-print.ts')).configPrint,
  },
]
