// kube-apiserver from conda-forge, with the etcd behind it. As with controller-runtime's envtest, KUBEBUILDER_ASSETS can
// name a folder with other versions of them.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { condaServer } from './conda.mjs'
import { etcd } from './etcd.mjs'
import { onPath } from './on-path.mjs'

const name = 'kubernetes'
const assets = process.env['KUBEBUILDER_ASSETS']

const apiServer = condaServer({
  name: 'kube-apiserver',
  wanted: 'kubernetes-server=1.34',
  programs: { 'kube-apiserver': 'bin/kube-apiserver' },
})

/** @type {import('../servers.mjs').ServerKind} */
export const kubernetes = {
  name,
  obtainable: () => assets !== undefined || onPath('micromamba') !== undefined,
  find(where) {
    const found = assets === undefined ? apiServer.find(where) : findIn(assets)
    const programs = { etcd: etcd.find(where)?.programs['etcd'], ...found?.programs }
    return programs['kube-apiserver'] && programs.etcd ? { ...found, name, programs } : undefined
  },
  fetch(where) {
    if (etcd.find(where) === undefined) etcd.fetch(where)
    if (assets === undefined) apiServer.fetch(where)
    const found = kubernetes.find(where)
    if (found === undefined) throw new Error(`there is no kube-apiserver in ${assets}`)
    return found
  },
  byHand: `${apiServer.byHand}, or set KUBEBUILDER_ASSETS to the folder that \`setup-envtest use -p path\` prints`,
}

function findIn(folder) {
  const present = ['kube-apiserver', 'etcd'].filter((program) => existsSync(join(folder, program)))
  const programs = Object.fromEntries(present.map((program) => [program, join(folder, program)]))
  return { version: 'as found', from: folder, programs }
}
