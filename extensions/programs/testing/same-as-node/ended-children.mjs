// How child processes are killed, which messages they accept, and how they disconnect from their parent.
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const file = join(tmpdir(), 'same-as-node-ended.cjs');
writeFileSync(
  file,
  `process.on('message', (message) => {
    if (message === 'leave') process.disconnect();
    else process.send({ message, connected: process.connected });
  });`,
);
const silent = true;

function startChild(name, options) {
  const child = fork(file, { silent, ...options });
  for (const event of ['spawn', 'error', 'disconnect', 'exit'])
    child.on(event, (...given) => console.log(name, event, ...given.map((value) => value?.message ?? value)));
  return child;
}

await once(startChild('late', { timeout: 200, killSignal: 'SIGINT' }), 'exit');

const controller = new AbortController();
const aborted = startChild('aborted', { signal: controller.signal, killSignal: 'SIGKILL' });
await once(aborted, 'spawn');
controller.abort(new Error('enough'));
await new Promise((resolve) => aborted.once('exit', resolve));
await new Promise((resolve) => startChild('never', { signal: AbortSignal.abort() }).once('exit', resolve));

for (const serialization of ['json', 'advanced']) {
  const child = startChild(serialization, { serialization });
  child.send({ map: new Map([[1, 2]]), date: new Date(0) });
  console.log(await once(child, 'message'));
  for (const message of [undefined, 1n, Symbol('own')])
    try {
      child.send(message);
    } catch ({ code, message: text }) {
      console.log(code, text);
    }
  child.send('leave');
  await new Promise((resolve) => child.once('exit', resolve));
  console.log(
    child.connected,
    child.send('late', ({ code }) => console.log(code)),
  );
  child.disconnect();
}
const leaving = startChild('left', {});
await once(leaving, 'spawn');
leaving.disconnect();
console.log(leaving.connected);
await once(leaving, 'exit');

const { signal } = new AbortController();
const stopped = AbortSignal.abort();
for (const options of [{ signal }, { signal: stopped }])
  await new Promise((resolve) => {
    execFile(process.execPath, ['-e', 'console.log(1)'], options, (error, output) => {
      console.log([output], error?.name, error?.code);
      resolve();
    });
  });
