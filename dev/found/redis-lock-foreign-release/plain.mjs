import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { createClient } from 'redis';
import redisLock from 'redis-lock';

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

const lockAt = async (path) => redisLock(await createClient({ socket: { path } }).connect());
const [ann, bob] = [await lockAt(relayed), await lockAt(direct)];
const release = await ann('key', 2000);
link.pause();
const released = release();
await bob('key', 60_000);
link.resume();
await released;
const third = await Promise.race([bob('key').then(() => 'has it, too'), setTimeout(2000, 'waits')]);
console.log(`a second caller has the lock for a minute, and a third ${third}`);
assert.equal(third, 'has it, too');
process.exit();
