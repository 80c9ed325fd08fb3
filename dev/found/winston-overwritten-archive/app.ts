import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { constants, gunzipSync } from 'node:zlib';
import winston from 'winston';

const file = new winston.transports.File({ filename: 'logs/app.log', maxsize: 100, zippedArchive: true });
const logger = winston.createLogger({ transports: [file] });
await once(file, 'open');

/** A line counts as confirmed when it has had a second to reach the file. */
export const log = (key: string, value: string): Promise<unknown> =>
  setTimeout(1000, logger.info(`${key} ${value}`).writable);
const textOf = (path: string) =>
  String(
    path.endsWith('.gz')
      ? gunzipSync(readFileSync(path), { finishFlush: constants.Z_SYNC_FLUSH })
      : readFileSync(path),
  );
export const read = (): string[] => readdirSync('logs').map((name) => textOf(`logs/${name}`));
