// Child processes that run Node: each has its own `process`, and serves on the same machine.
import { execFile, fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const file = fileURLToPath(new URL('children.child.mjs', import.meta.url));
const env = { ...process.env, COLOUR: 'blue' };

const server = fork(file, ['serves'], { env, silent: true });
server.stdout.on('data', (text) => console.log(String(text).trim()));
const [{ port }] = await once(server, 'message');
console.log(
  await (await fetch(`http://localhost:${port}`)).text(),
  server.connected,
  server.pid !== process.pid,
);
server.send({ done: new Date(0) });
await once(server, 'disconnect');
console.log(await once(server, 'close'), server.exitCode);

const { stdout } = await promisify(execFile)(process.execPath, [file, 'writes'], { env });
console.log(stdout.trim());
const failed = await promisify(execFile)(process.execPath, [file, 'fails'], { env }).catch((error) => error);
console.log(failed.code, failed.stdout.trim(), failed.stderr.includes('Error: a fault'));
console.log(await once(spawn('node', [file, 'ends'], { env, stdio: 'ignore' }), 'exit'));

const silent = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
await once(silent, 'spawn');
setTimeout(() => silent.kill(), 200);
console.log(await once(silent, 'exit'), silent.killed, silent.signalCode);
