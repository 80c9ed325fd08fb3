import { INTERVAL_MS, clientOf } from './lock.ts';

const sendRequest = clientOf('server:8080', process.argv[2] ?? '');

setInterval(() => {
  sendRequest().catch(() => {});
}, INTERVAL_MS);
