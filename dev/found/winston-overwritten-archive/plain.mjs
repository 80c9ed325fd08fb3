// With zippedArchive, each start of the program overwrites the archives of the one before.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import winston from 'winston';

const script = fileURLToPath(import.meta.url);
const [role, folder = fs.mkdtempSync(join(tmpdir(), 'found-'))] = process.argv.slice(2);
if (role === undefined) process.on('exit', () => fs.rmSync(folder, { recursive: true }));

if (role === 'first' || role === 'second') {
  const file = new winston.transports.File({
    filename: join(folder, 'app.log'),
    maxsize: 300,
    zippedArchive: true,
  });
  const logger = winston.createLogger({ transports: [file] });
  for (let count = 1; count <= 12; count += 1) {
    logger.info(`${role} ${count}`);
    await setTimeout(50);
  }
} else {
  const read = (path) => (path.endsWith('.gz') ? gunzipSync(fs.readFileSync(path)) : fs.readFileSync(path));
  const linesOfFirst = () =>
    fs
      .readdirSync(folder)
      .map((name) => read(join(folder, name)))
      .join('')
      .split('first').length - 1;
  execFileSync(process.execPath, [script, 'first', folder]);
  const before = linesOfFirst();
  execFileSync(process.execPath, [script, 'second', folder]);
  console.log(
    `the files had ${before} lines of the first start; after the second they have ${linesOfFirst()}`,
  );
  assert.ok(linesOfFirst() < before);
}
