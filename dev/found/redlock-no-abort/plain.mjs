import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Redlock } from '@sesamecare-oss/redlock';
import { Redis } from 'ioredis';

const folder = mkdtempSync(join(tmpdir(), 'redis-'));
const [direct, relayed] = [join(folder, 'direct'), join(folder, 'relayed')];
const server = spawn('redis-server', ['--port', '0', '--unixsocket', direct, '--save', ''], { cwd: folder });
process.on('exit', () => {
  server.kill();
  rmSync(folder, { recursive: true, force: true });
});
while (!existsSync(direct)) await setTimeout(20);

// What the first client sends can be held up, as by a network that is cut for a while.
let link;
createServer((socket) => (link = socket).pipe(connect(direct)).pipe(socket)).listen(relayed);

const [ann, bob] = [relayed, direct].map((path) => new Redlock([new Redis({ path })]));
await ann.using(['key'], 1000, async (signal) => {
  link.pause();
  await setTimeout(2000);
  await bob.acquire(['key'], 1000);
  console.log(`another client has the lock, and the signal of the first says aborted: ${signal.aborted}`);
  assert.equal(signal.aborted, false);
  process.exit();
});
