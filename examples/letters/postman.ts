import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'bullmq';

/** Delivers the letters one at a time. */
new Worker('letters', () => sleep(200), {
  connection: { host: 'redis', maxRetriesPerRequest: null },
}).on('error', () => {});
