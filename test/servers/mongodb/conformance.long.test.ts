import { MongoServers } from '../mongodb.ts'
import { playOnMongo } from './conformance.ts'

// The set has one member, because a client would bypass the proxies to reach the others.
playOnMongo(() => MongoServers.replicaSet(1))
