import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import { CronJob } from 'cron';
import nodeCron from 'node-cron';
import schedule from 'node-schedule';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const counts = { cron: 0, nodeCron: 0, schedule: 0 };
    const everyTwoSeconds = '*/2 * * * * *';
    CronJob.from({ cronTime: everyTwoSeconds, onTick: () => (counts.cron += 1), start: true });
    nodeCron.schedule(everyTwoSeconds, () => void (counts.nodeCron += 1));
    schedule.scheduleJob(everyTwoSeconds, () => (counts.schedule += 1));
    createServer((_request, response) => response.end(JSON.stringify(counts))).listen(80);
  },
  async runClient() {
    const counts = async () => Object.values(await (await fetch('http://server')).json());
    const before = await counts();
    await wait(6000);
    const made = (await counts()).map((count, at) => count - before[at]);
    deepEqual(made, [3, 3, 3]);
  },
});
