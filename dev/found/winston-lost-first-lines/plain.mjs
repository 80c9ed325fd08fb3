// Lines that are logged before the file is open are lost if they add up to maxsize. Nothing is delayed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import winston from 'winston';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = new winston.transports.File({ filename: join(folder, 'app.log'), maxsize: 1000 });
const logger = winston.createLogger({ transports: [file] });
for (let count = 1; count <= 30; count += 1) logger.info(`early ${count}`);
await setTimeout(1000);
logger.info('late');
await setTimeout(1000);

const text = fs
  .readdirSync(folder)
  .map((name) => fs.readFileSync(join(folder, name), 'utf8'))
  .join('');
const found = text.split('early').length - 1;
console.log(
  `of 30 lines that were logged at the start, the files have ${found}; a later one is ${text.includes('late') ? '' : 'not '}there`,
);
assert.ok(found < 30);
