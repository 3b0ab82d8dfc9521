import 'reflect-metadata'
import { setTimeout as sleep } from 'node:timers/promises'
import { Controller, Injectable, Logger, Module, Post } from '@nestjs/common'
import type { OnApplicationBootstrap, OnApplicationShutdown, OnModuleDestroy } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { createMandate } from 'mandate'
import { backend } from '../backend.js'

/** Stands for anything that jobs and requests need and that closes on shutdown, such as the pool of your ORM. */
@Injectable()
class Mailer implements OnApplicationShutdown {
  private isClosed = false

  async send(subject: string, signal: AbortSignal) {
    await sleep(2000, undefined, { signal })
    if (this.isClosed) throw new Error('the mailer is closed')
    console.log(`${process.pid} has sent ${subject}`)
  }

  // In `onModuleDestroy`, the mailer would close while jobs and requests are still using it.
  onApplicationShutdown() {
    this.isClosed = true
  }
}

@Module({ providers: [Mailer], exports: [Mailer] })
class MailModule {}

// Nest creates providers inside the span of its start, which all renewals would then join for ever.
const stopping = new AbortController()
const shop = createMandate({
  name: 'nestjs',
  backend,
  signal: stopping.signal,
  logger: new Logger('Mandate'),
})

@Injectable()
class Reports implements OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  constructor(private readonly mailer: Mailer) {}

  onApplicationBootstrap() {
    shop.cron('report', '*/5 * * * * *', async ({ tick, signal }) => {
      console.log(`${process.pid} begins the report of ${tick.toISOString()}`)
      await this.mailer.send(`the report of ${tick.toISOString()}`, signal)
    })
  }

  sendSummary() {
    return shop.lock('summary', ({ leaseSignal }) => this.mailer.send('the summary', leaseSignal))
  }

  // Nest calls this before it closes its server. Loops and jobs stop, but locks keep working.
  onModuleDestroy() {
    stopping.abort()
  }

  // Nest calls this after the last request has been answered. It waits for a running job.
  onApplicationShutdown() {
    return shop.close()
  }
}

@Controller()
class ReportsController {
  constructor(private readonly reports: Reports) {}

  @Post('summary')
  sendSummary() {
    return this.reports.sendSummary()
  }
}

@Module({ imports: [MailModule], providers: [Reports], controllers: [ReportsController] })
class AppModule {}

const app = await NestFactory.create(AppModule, { logger: ['error', 'warn'] })
app.enableShutdownHooks()
await app.listen(process.env['PORT'] ?? 0, '127.0.0.1')
console.log(`${await app.getUrl()}/summary`)
