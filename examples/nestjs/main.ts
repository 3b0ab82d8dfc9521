import 'reflect-metadata'
import { Injectable, Module } from '@nestjs/common'
import type { OnApplicationShutdown } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { Cron, ScheduleModule } from '@nestjs/schedule'
import { createJobs } from 'mandate/jobs'
import { backend } from '../backend.js'

const SECOND_MS = 1000

@Injectable()
class Reports implements OnApplicationShutdown {
  private readonly jobs = createJobs({ name: 'nestjs', backend })

  @Cron('* * * * * *')
  async everySecond() {
    // The moment for which the run was planned, the same in all replicas. For a job of each minute, round to minutes.
    const tick = Math.round(Date.now() / SECOND_MS) * SECOND_MS
    await this.jobs.run('report', tick, () => this.send(new Date(tick)))
  }

  private send(date: Date) {
    console.log(`${process.pid} sends the report of ${date.toISOString()}`)
  }

  onApplicationShutdown() {
    return this.jobs.close()
  }
}

@Module({ imports: [ScheduleModule.forRoot()], providers: [Reports] })
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] })
app.enableShutdownHooks()
