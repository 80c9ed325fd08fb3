import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

const { dispose, asyncDispose } = Symbol;
const folder = fs.mkdtempSync(join(tmpdir(), 'disposal-'));

const [first, second] = [fs.opendirSync(folder), await fs.promises.opendir(folder)];
console.log(typeof first[dispose], typeof first[asyncDispose]);
first[dispose]?.();
first[dispose]?.();
await second[asyncDispose]?.();
for (const each of [first, second]) console.log(await each.read().catch(({ code }) => code));
for (const each of [first, second]) await each.close().catch(() => {});

const server = createServer().listen(0);
await once(server, 'listening');
await server[asyncDispose]();
console.log(server.listening);

const worker = new Worker('setInterval(() => {}, 1000)', { eval: true, name: 'named' });
await once(worker, 'online');
console.log(worker.threadName, typeof worker[asyncDispose]);
await (worker[asyncDispose] ?? worker.terminate).call(worker);
console.log(worker.threadId, worker.threadName);

fs.writeFileSync(join(folder, 'child.js'), 'setInterval(() => {}, 1000)');
const child = fork(join(folder, 'child.js'));
child[dispose]();
console.log(await once(child, 'exit'));

if (fs.mkdtempDisposableSync) {
  const own = fs.mkdtempDisposableSync(join(folder, 'a-'));
  const awaited = await fs.promises.mkdtempDisposable(join(folder, 'b-'));
  fs.writeFileSync(join(own.path, 'file'), '');
  console.log(Object.keys(own), Object.keys(awaited), fs.readdirSync(folder).length);
  own[dispose]();
  own.remove();
  await awaited[asyncDispose]();
  console.log(fs.readdirSync(folder));
}
fs.rmSync(folder, { recursive: true });
