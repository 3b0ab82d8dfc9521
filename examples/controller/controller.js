// Keeps a checksum of their data in an annotation of all ConfigMaps that have the label below.
import { createHash } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import {
  CoreV1Api,
  createConfiguration,
  KubeConfig,
  makeInformer,
  ServerConfiguration,
} from '@kubernetes/client-node'

const LABEL = 'example.com/checksum=true'
const ANNOTATION = 'example.com/sha256'
const RETRY_MS = 2000
const RETRY_MAX_MS = 60_000
// A leader that cannot renew has 5 s to stop, so the requests of one reconcile must end sooner.
const WRITE_TIMEOUT_MS = 4000
// A list of many objects takes longer, but stopping does not wait for it.
const LIST_TIMEOUT_MS = 60_000

const namespace = process.env.POD_NAMESPACE ?? 'default'
const kubeconfig = new KubeConfig()
kubeconfig.loadFromDefault()
const api = apiWithTimeout(WRITE_TIMEOUT_MS)
const listApi = apiWithTimeout(LIST_TIMEOUT_MS)

/** Reconciles until the leadership ends. Each call has its own cache and queue, so it begins with a full list. */
export async function runController(leadership) {
  const { signal } = leadership
  const queue = new Set()
  const events = new EventEmitter()
  const enqueue = (name) => {
    queue.add(name)
    events.emit('queued')
  }
  const retries = new Retries(enqueue)

  console.log(`started with token ${leadership.token}`)
  const informer = startInformer(enqueue, signal)
  try {
    // After a pause of the process, isValid() knows about the loss before the signal does.
    while (!signal.aborted && leadership.isValid()) {
      const [name] = queue
      if (name === undefined) {
        await once(events, 'queued', { signal })
        continue
      }
      queue.delete(name)
      try {
        // The write does not get the signal, so that it has its answer before the next leader starts.
        await reconcile(informer.get(name, namespace))
        retries.forget(name)
      } catch (error) {
        const delayMs = retries.schedule(name)
        console.log(`will retry ${name} in ${delayMs / 1000} s: ${summary(error)}`)
      }
    }
  } finally {
    retries.clear()
    await informer.stop()
    console.log('stopped')
  }
}

async function reconcile(configMap) {
  // It was deleted while it waited in the queue.
  if (configMap === undefined) return
  const { metadata, data, binaryData } = configMap
  const checksum = createHash('sha256').update(JSON.stringify({ data, binaryData })).digest('hex')
  if (metadata.annotations?.[ANNOTATION] === checksum) return
  // The metadata includes the resourceVersion, so this fails with 409 if anybody has written in the meantime.
  const annotations = { ...metadata.annotations, [ANNOTATION]: checksum }
  const body = { ...configMap, metadata: { ...metadata, annotations } }
  await api.replaceNamespacedConfigMap({ namespace, name: metadata.name, body })
  console.log(`reconciled ${metadata.name}`)
}

/** Keeps one timer for each failing object, because otherwise each edit of it would add another series of retries. */
class Retries {
  #planned = new Map()
  #retry

  constructor(retry) {
    this.#retry = retry
  }

  /** Replaces the object's planned retry with one after twice the delay, and returns that delay. */
  schedule(name) {
    const last = this.#planned.get(name)
    clearTimeout(last?.timer)
    const delayMs = last === undefined ? RETRY_MS : Math.min(2 * last.delayMs, RETRY_MAX_MS)
    const timer = setTimeout(() => this.#retry(name), delayMs)
    this.#planned.set(name, { delayMs, timer })
    return delayMs
  }

  forget(name) {
    clearTimeout(this.#planned.get(name)?.timer)
    this.#planned.delete(name)
  }

  clear() {
    for (const name of this.#planned.keys()) this.forget(name)
  }
}

function startInformer(onChange, signal) {
  const list = () => listApi.listNamespacedConfigMap({ namespace, labelSelector: LABEL })
  const informer = makeInformer(kubeconfig, `/api/v1/namespaces/${namespace}/configmaps`, list, LABEL)
  const start = async () => {
    if (!signal.aborted) await informer.start()
    // A stop() has no effect on a start() that is still connecting.
    if (signal.aborted) await informer.stop()
  }
  informer.on('change', ({ metadata }) => onChange(metadata.name))
  // An informer ends at its first error. When it is started again, it resumes where it was.
  informer.on('error', (error) => {
    if (signal.aborted) return
    console.log(`will watch again: ${summary(error)}`)
    setTimeout(() => void start(), RETRY_MS)
  })
  void start()
  return informer
}

/** Like kubeconfig.makeApiClient(), whose requests have no time limit. */
function apiWithTimeout(timeoutMs) {
  const timeout = {
    pre: async (request) => {
      request.setSignal(AbortSignal.timeout(timeoutMs))
      return request
    },
    post: async (response) => response,
  }
  const baseServer = new ServerConfiguration(kubeconfig.getCurrentCluster().server, {})
  const authMethods = { default: kubeconfig }
  return new CoreV1Api(createConfiguration({ baseServer, authMethods, promiseMiddleware: [timeout] }))
}

/** The status and the server's reason. The client's own message continues with the whole body and all headers. */
function summary({ message, body }) {
  const [status] = message.split('\n')
  try {
    const { message: reason } = typeof body === 'string' ? JSON.parse(body) : body
    return `${status}: ${reason}`
  } catch {
    // There was no answer, or it came from a proxy and is not JSON.
    return status
  }
}
