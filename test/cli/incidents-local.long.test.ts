import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { testIncidents } from '../support/incidents/table.ts'
import { Stage } from './processes.ts'

testIncidents('local', () => {
  const stage = new Stage()
  const [mount, away] = [join(stage.folder, 'mount'), join(stage.folder, 'away')]
  mkdirSync(mount)
  const env = { MANDATE_BACKEND: `local://${mount}/elections` }
  const unmount = (): void => {
    renameSync(mount, away)
    writeFileSync(mount, '')
  }
  const remount = (): void => {
    rmSync(mount)
    renameSync(away, mount)
  }
  return Promise.resolve({
    app: env,
    reader: env,
    canList: false,
    outage: { begin: unmount, end: remount },
    outageCode: 78,
    close: () => stage.close(),
  })
})
