// With lazy and maxsize, a line that comes after the full file has closed is never written, nor is any later one.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import winston from 'winston';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = new winston.transports.File({ filename: join(folder, 'app.log'), maxsize: 300, lazy: true });
const logger = winston.createLogger({ transports: [file] });
for (let count = 1; count <= 30; count += 1) {
  logger.info(`line ${count}`);
  await setTimeout(50);
}
await setTimeout(1000);

const text = fs
  .readdirSync(folder)
  .map((name) => fs.readFileSync(join(folder, name), 'utf8'))
  .join('');
console.log(`30 lines were logged; a second later the files have ${text.split('\n').length - 1}`);
assert.ok(text.includes('"line 1"') && !text.includes('"line 30"'));
