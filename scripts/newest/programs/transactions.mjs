// For each ORM, a function that runs `work` in a transaction, and passes it the names that the guide's statement uses.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'

const withTx = (db) => (work) => db.transaction((tx) => work({ tx }))

function generatePrismaClient() {
  const schema =
    'generator client {\nprovider = "prisma-client-js"\n}\ndatasource db {\nprovider = "postgresql"\n}'
  writeFileSync('schema.prisma', schema)
  // Otherwise the CLI sends telemetry, and downloads an engine that only migrations need.
  const env = { ...process.env, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath }
  execFileSync('node_modules/.bin/prisma', ['generate'], { env })
}

export const transactionsOf = {
  async Drizzle({ pool }) {
    const { drizzle } = await import('drizzle-orm/node-postgres')
    return withTx(drizzle({ client: pool }))
  },
  async "Drizzle's own driver"({ url }) {
    const { drizzle } = await import('drizzle-orm/postgres')
    return withTx(drizzle(url))
  },
  async Kysely({ pool }) {
    const { Kysely, PostgresDialect, sql } = await import('kysely')
    const db = new Kysely({ dialect: new PostgresDialect({ pool }) })
    return (work) => db.transaction().execute((tx) => work({ tx, sql }))
  },
  async Knex({ url }) {
    const { default: knex } = await import('knex')
    return withTx(knex({ client: 'pg', connection: url }))
  },
  async 'Prisma 7'({ url }) {
    generatePrismaClient()
    const { PrismaClient } = await import('@prisma/client')
    const { PrismaPg } = await import('@prisma/adapter-pg')
    const db = new PrismaClient({ adapter: new PrismaPg({ connectionString: url }) })
    return (work) => db.$transaction((tx) => work({ tx }), { maxWait: 60_000, timeout: 60_000 })
  },
  async 'Prisma 8'({ url }) {
    const { defineContract, postgres15, postgresDriver } =
      await import('@prisma/orm-postgres/contract-builder')
    const { default: connect } = await import('@prisma/orm-postgres/runtime')
    const contract = defineContract({ requiredCapabilities: [...postgres15, ...postgresDriver], models: {} })
    return withTx(connect({ contract, url }))
  },
  async TypeORM({ url }) {
    const { DataSource } = await import('typeorm')
    const db = await new DataSource({ type: 'postgres', url }).initialize()
    return (work) => db.transaction((manager) => work({ manager }))
  },
  async Sequelize({ url }) {
    const { Sequelize } = await import('sequelize')
    const sequelize = new Sequelize(url, { logging: false })
    return (work) => sequelize.transaction((transaction) => work({ sequelize, transaction }))
  },
}
