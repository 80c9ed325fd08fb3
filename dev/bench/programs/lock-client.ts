import { INTERVAL_MS, clientOf } from './lock.ts';

const ask = clientOf('server:8080', process.argv[2] ?? '');

setInterval(() => {
  ask().catch(() => {});
}, INTERVAL_MS);
