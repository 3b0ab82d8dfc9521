import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { kustomizationFor, objectsFor } from './documents.ts'
import { isForShell, planOf } from './manifests.ts'

const deployed = fileURLToPath(new URL('../../../../deploy', import.meta.url))
const asked = (flags: Record<string, string | boolean> = {}, name = 'billing') =>
  planOf({ flags, operands: [name], wrapped: [], env: {}, cwd: '/', inbox: undefined })

/** The options that generated the files in `deploy/`. The test fails if the files or the generator change. */
const folders = {
  library: { library: true, service: true, events: true, 'flow-schema': true },
  run: { probes: true, service: true, events: true, 'flow-schema': true },
  sidecar: { service: true, events: true, 'flow-schema': true, sidecar: true },
}

it("--library ignores the sidecar's variables", () => {
  const env = { MANDATE_HEALTH_URL: 'http://127.0.0.1:8080', MANDATE_MANDATE_IMAGE: 'mandate:1' }
  const context = {
    flags: { library: true },
    operands: ['billing'],
    wrapped: [],
    env,
    cwd: '/',
    inbox: undefined,
  }
  expect(planOf(context).shape).toBe('library')
})

it('an empty --health-url, as from an unset shell variable, means no check', () => {
  expect(asked({ sidecar: true, healthUrl: '' })).toEqual(asked({ sidecar: true }))
})

describe('deploy/kubernetes', () => {
  it.each(Object.entries(folders))('%s is what the command prints', (folder, given) => {
    const flags = Object.fromEntries(
      Object.entries(given).map(([flag, value]) => [flag === 'flow-schema' ? 'flowSchema' : flag, value]),
    )
    const plan = asked(flags)
    const files = [...objectsFor(plan), kustomizationFor(plan)]
    const path = `${deployed}/kubernetes/${folder}`
    expect(readdirSync(path).toSorted()).toEqual(files.map(({ file }) => file).toSorted())
    for (const { file, text } of files) expect(readFileSync(`${path}/${file}`, 'utf8'), file).toBe(text)
  })
})

describe('the objects', () => {
  const objects = (flags: Record<string, string | boolean>) =>
    objectsFor(asked(flags)).map(({ text }) => parse(text) as Record<string, never>)

  it('refer to the election, the namespace and each other', () => {
    const all = objects({
      namespace: 'jobs',
      image: 'r.example:5000/billing:1.4',
      replicas: '3',
      preset: 'fast',
    })
    expect(all.map(({ kind }) => kind)).toEqual(['ServiceAccount', 'Role', 'RoleBinding', 'Deployment'])
    for (const { metadata } of all) expect(metadata).toMatchObject({ namespace: 'jobs' })
    expect(all[1]).toMatchObject({
      rules: [{ verbs: ['create'] }, { resourceNames: ['billing', 'billing.failure-report'] }],
    })
    expect(all[2]).toMatchObject({
      roleRef: { name: 'billing-election' },
      subjects: [{ kind: 'ServiceAccount', name: 'billing-election', namespace: 'jobs' }],
    })
    expect(all[3]).toMatchObject({
      spec: { replicas: 3, template: { spec: { serviceAccountName: 'billing-election' } } },
    })
    expect(JSON.stringify(all[3])).toContain('k8s://jobs?preset=fast')
  })

  it('quote names that YAML 1.1 would read as a number, a boolean or null', () => {
    for (const [name, namespace] of [
      ['no', '2024'],
      ['null', '0x1f'],
      ['y', '1e3'],
    ] as const)
      for (const { text } of objectsFor(asked({ namespace, image: '1.4', service: true }, name))) {
        const object = parse(text, { version: '1.1' }) as { metadata: object; spec?: { template?: object } }
        expect(object.metadata).toMatchObject({ name: expect.stringContaining(name), namespace })
        if (object.spec?.template === undefined) continue
        const containers = [{ name, image: '1.4' }]
        expect(object.spec.template).toMatchObject({
          metadata: { labels: { app: name } },
          spec: { containers },
        })
      }
  })

  it.each([{}, { sidecar: true }, { library: true }])(
    'run %o as a user that the kubelet can check, with a writable /tmp',
    (flags) => {
      const pod = {
        securityContext: { runAsNonRoot: true, runAsUser: 65_532 },
        volumes: [{ name: 'tmp', emptyDir: {} }],
        containers: [{ volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] }],
      }
      expect(objects(flags).at(-1)).toMatchObject({ spec: { template: { spec: pod } } })
    },
  )

  it('leave `run` over 7 s to resign after its stop timeout', () => {
    const text = JSON.stringify(objects({}))
    const [, stop] = /"--stop-timeout","(\d+)s"/.exec(text) ?? []
    const [, pod] = /"terminationGracePeriodSeconds":(\d+)/.exec(text) ?? []
    expect(Number(pod) - Number(stop)).toBeGreaterThan(7)
  })

  it('give a program with jobs no variable that only the command reads', () => {
    const containers = [{ env: [{ name: 'MANDATE_BACKEND' }] }]
    expect(objects({ jobs: 'report' }).at(-1)).toMatchObject({ spec: { template: { spec: { containers } } } })
  })

  it("grant the Leases of an application's loops and spreads under their stored names", () => {
    const rulesOf = (flags: Parameters<typeof objects>[0]) =>
      (objects(flags)[1] as unknown as { rules: { resourceNames?: string[] }[] }).rules[1]
    expect(rulesOf({ loops: 'relay, feed=billing' })?.resourceNames).toEqual([
      'billing',
      'billing.jobs',
      'billing.jobs.controls',
      'billing.loop.relay',
      'billing.loop.relay.failure-report',
      'billing.failure-report',
    ])
    const ofSpread = ['plan', 'plan.failure-report', 'seat.0', 'seat.255', 'slot.0', 'slot.255'].map(
      (part) => `billing.keys.tenants.spread.${part}`,
    )
    expect(rulesOf({ spreads: 'tenants' })?.resourceNames).toEqual(expect.arrayContaining(ofSpread))
    expect(rulesOf({ loops: 'relay', locks: true })).not.toHaveProperty('resourceNames')
  })

  it('start a program that uses the library directly, with the Role of its election', () => {
    const flags = { service: true, events: true, flowSchema: true, command: 'node server.js' }
    const all = objects({ ...flags, library: true })
    expect(all.slice(0, -1)).toEqual(objects(flags).slice(0, -1))
    const env = [
      { name: 'MANDATE_BACKEND', value: 'k8s://default?leader-label=mandate.dev/leader=billing&events=true' },
      { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'POD_NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
    ]
    const containers = [{ command: ['node', 'server.js'], env }]
    expect(all.at(-1)).toMatchObject({ spec: { template: { spec: { containers } } } })
    expect(JSON.stringify(all.at(-1))).not.toContain('"args"')
  })

  it('give a sidecar two minutes to start listening', () => {
    const startupProbe = { httpGet: { path: '/livez' }, periodSeconds: 1, failureThreshold: 120 }
    const spec = { initContainers: [{ startupProbe }] }
    expect(objects({ sidecar: true }).at(-1)).toMatchObject({ spec: { template: { spec } } })
  })

  it('pass the URL of a health check on to the sidecar', () => {
    const healthUrl = "http://127.0.0.1:8080/it's/healthz?deep=1"
    const spec = {
      initContainers: [{ args: ['serve', 'billing', '--http', ':4040', '--health-url', healthUrl] }],
    }
    expect(objects({ sidecar: true, healthUrl }).at(-1)).toMatchObject({ spec: { template: { spec } } })
  })

  it('grant nothing that was not asked for', () => {
    const plain = JSON.stringify(objects({}))
    for (const right of ['pods/status', 'events', 'FlowSchema']) expect(plain).not.toContain(right)
    const all = JSON.stringify(objects({ service: true, events: true, flowSchema: true }))
    for (const right of ['pods/status', 'events', 'FlowSchema', 'leader-label=mandate.dev/leader=billing']) {
      expect(all).toContain(right)
    }
  })

  it("escape a shell's $$, and leave Kubernetes' own escapes alone", () => {
    const all = objects({ command: `sh -c 'echo $$ $HOME $(POD_NAME) $$(date) $$HOME $$$$'` })
    expect(JSON.stringify(all)).toContain('"echo $$$$ $HOME $(POD_NAME) $$(date) $$HOME $$$$"')
  })

  it('keep a command exactly as it is', () => {
    const all = objects({ command: `node -e 'x: "#1"' {a} --to="b c" ""` })
    expect(JSON.stringify(all)).toContain(
      JSON.stringify(['--', 'node', '-e', 'x: "#1"', '{a}', '--to=b c', '']).slice(1),
    )
  })
})

it.each([
  [{}, 'Billing', 'INVALID_NAME'],
  [{}, 'x'.repeat(51), 'INVALID_NAME'],
  [{ namespace: 'a.b' }, 'billing', 'INVALID_OPTIONS'],
  [{ image: 'x }\nkind: Pod' }, 'billing', 'INVALID_OPTIONS'],
  [{ image: 'billing:' }, 'billing', 'INVALID_OPTIONS'],
  [{ replicas: '-1' }, 'billing', 'INVALID_OPTIONS'],
  [{ preset: 'slow' }, 'billing', 'INVALID_OPTIONS'],
  [{ command: ' ' }, 'billing', 'INVALID_OPTIONS'],
  [{ command: 'node my\\ job.js' }, 'billing', 'INVALID_OPTIONS'],
  [{ command: 'sh -c "echo \\"a\\""' }, 'billing', 'INVALID_OPTIONS'],
  [{ command: "sh -c 'node main.js" }, 'billing', 'INVALID_OPTIONS'],
  [{ library: true, sidecar: true }, 'billing', 'INVALID_OPTIONS'],
  [{ library: true, probes: true }, 'billing', 'INVALID_OPTIONS'],
  [{ service: true, loops: 'relay' }, 'billing', 'INVALID_OPTIONS'],
  [{ loops: "relay=it's" }, 'billing', 'INVALID_OPTIONS'],
  [{ library: true, jobs: 'report' }, 'billing', 'INVALID_OPTIONS'],
  [{ library: true, mandateImage: 'mandate:1' }, 'billing', 'INVALID_OPTIONS'],
  [{ library: true, healthUrl: 'http://127.0.0.1:8080' }, 'billing', 'INVALID_OPTIONS'],
  [{ sidecar: true, healthUrl: '/healthz' }, 'billing', 'INVALID_OPTIONS'],
  [{ sidecar: 'maybe' }, 'billing', 'INVALID_OPTIONS'],
])('%o for %s is refused with %s', (flags, name, code) => {
  expect(() => asked(flags, name)).toThrow(expect.objectContaining({ code }))
})

describe('deploy/Dockerfile', () => {
  const lines = readFileSync(`${deployed}/Dockerfile`, 'utf8').split('\n')

  it('copies the existing files, runs as an unprivileged user, and starts the command', () => {
    const root = fileURLToPath(new URL('../../../..', import.meta.url))
    const copies = lines
      .filter((line) => /^COPY (?!--from)/.test(line))
      .flatMap((line) => line.split(' ').slice(1, -1))
    expect(copies.filter((path) => !existsSync(`${root}/${path}`))).toEqual([])
    expect(lines).toContain('USER 65532:65532')
    expect(lines.at(-2)).toBe('ENTRYPOINT ["mandate"]')
    const allowed = readFileSync(`${deployed}/Dockerfile.dockerignore`, 'utf8')
    expect(copies.filter((path) => !allowed.includes(`!${path}`))).toEqual([])
  })

  it('uses a version of Node.js that Mandate supports', () => {
    const majors = lines.flatMap((line) => /^FROM node:(\d+)/.exec(line)?.[1] ?? [])
    expect(majors.map(Number).every((major) => major >= 26)).toBe(true)
  })
})

it('accepts a command as a JSON array, as in a Dockerfile', () => {
  expect(asked({ command: '["node","my job.js", "-v"]' }).command).toEqual(['node', 'my job.js', '-v'])
})

it.each([
  ['node migrate.js && node main.js', true],
  ['node migrate.js; node main.js', true],
  ['node main.js --port=$PORT', true],
  ['node main.js --port=$(PORT)', false],
  ["['node', 'main.js']", true],
  ['node main.js --port $PORT', true],
  ['DEBUG=1 node main.js', true],
  ['node main.js 2>log', true],
  ['node main.js --port=$(PORT)', false],
  ["sh -c 'node migrate.js && node main.js'", false],
])('%s needs a shell: %s', (command, expected) => {
  expect(isForShell(asked({ command }).command)).toBe(expected)
})
