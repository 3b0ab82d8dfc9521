import { MongoServers } from '../mongodb.ts'
import { playOnMongo } from './conformance.ts'

playOnMongo(() => MongoServers.sharded())
