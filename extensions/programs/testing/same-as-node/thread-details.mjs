// Worker options are validated, and a worker's properties change over its lifetime.
import { once } from 'node:events';
import { SHARE_ENV, Worker } from 'node:worker_threads';
import { outcomeOf } from './outcomes.lib.mjs';

const startWorker = (text, more) => new Worker(text, { eval: true, ...more });
for (const given of [
  [5],
  ['bare.js'],
  ['file:///named.js'],
  [new URL('https://example.test/named.js')],
  [new URL('file:///named.js'), { eval: true }],
  ['', { eval: true, argv: 'text' }],
  ['', { eval: true, execArgv: ['--unknown'] }],
  ['', { eval: true, env: 5 }],
  ['', { eval: true, env: { NODE_OPTIONS: '--title=own' } }],
  ['', { eval: true, name: 5 }],
])
  console.log(outcomeOf(() => new Worker(...given)));

const missing = new Worker('/no/such/file.js');
missing.on('error', ({ code, message }) => console.log(code, message));
missing.on('exit', (code) => console.log(code, missing.threadId));
await new Promise((resolve) => missing.on('exit', resolve));

const ended = startWorker('process.exit(5)');
console.log(ended.threadId > 0, ended.stdin, Object.keys(ended.resourceLimits).length);
console.log(await once(ended, 'exit'), ended.threadId, await ended.terminate(), ended.resourceLimits);
ended.postMessage('nobody');

const long = startWorker('setInterval(() => {}, 5)');
await once(long, 'online');
console.log(await Promise.all([long.terminate(), long.terminate()]));

const streams = startWorker(
  `process.stdin.on('data', (data) => process.stdout.write('heard ' + data)).on('end', () => process.stderr.write('over'))`,
  { stdin: true, stdout: true, stderr: true },
);
for (const name of ['stdout', 'stderr'])
  streams[name]
    .on('data', (data) => console.log(name, String(data)))
    .on('end', () => console.log(name, 'ends'));
streams.stdin.end('words');
await once(streams, 'exit');

const inside = startWorker(
  `const { parentPort, resourceLimits } = require('worker_threads');
  const tried = (action) => { try { return action(); } catch ({ code, message }) { return [code, message]; } };
  process.env.FROM_THREAD = 'yes';
  parentPort.postMessage([tried(() => process.chdir('/')), tried(() => process.umask(0)), process.execArgv, resourceLimits.stackSizeMb]);`,
  { env: SHARE_ENV, execArgv: ['--no-warnings'] },
);
console.log(await once(inside, 'message'), process.env.FROM_THREAD);
await once(inside, 'exit');

const handled = startWorker(`process.on('uncaughtException', () => {}); throw new Error('heard inside')`);
console.log(await once(handled, 'exit'));
