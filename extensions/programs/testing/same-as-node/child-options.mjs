// The command lines, standard streams and output limits of child processes, and the options of worker threads.
import { exec, execFile, fork, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { Worker, isMainThread, threadId } from 'node:worker_threads';
import { callbackOf, eventOf, printTable, summaryOf } from './tables.lib.mjs';

const node = process.execPath;
const file = fileURLToPath(new URL('child-options.child.mjs', import.meta.url));
const outputOf = (start, ...given) =>
  callbackOf((done) =>
    start(...given, (error, ...output) =>
      done(error?.code, error?.killed, error?.cmd.startsWith(node), ...output),
    ),
  );

console.log(
  await outputOf(
    exec,
    `${node}  --no-warnings --print '[process.argv.slice(1), process.execArgv.length]' "a b" cd`,
  ),
);
await printTable(
  'limit',
  (options) =>
    outputOf(execFile, node, ['--eval', 'process.stderr.write("abc"); process.exitCode = 3'], options),
  [{ maxBuffer: 3, encoding: null }, { maxBuffer: 2 }],
);
await printTable('invalid', (given) => spawn(node, ...given), [
  [null, { timeout: -1 }],
  [undefined, { killSignal: 'x' }],
  [{ killSignal: 99 }],
  [[], null],
  [[], []],
]);

const starts = {
  fork: () => fork(file, { cwd: '/tmp', execArgv: ['--no-warnings'], killSignal: null }),
  spawn: () =>
    spawn(node, ['--no-deprecation', file, 1], { cwd: '/', argv0: 'own', stdio: ['ignore', 1, null, 'ipc'] }),
};
await printTable(
  'start',
  async (name) => {
    const child = starts[name]();
    const seen = [
      child.stdio.slice(0, 3).map(Boolean),
      await eventOf(child, 'message'),
      child.killed,
      child.kill(0),
      child.killed,
    ];
    seen.push(await callbackOf((done) => seen.push(child.send(1, done))));
    child.on('disconnect', () => seen.push('disconnect')).on('error', (error) => seen.push(summaryOf(error)));
    if (name === 'fork') child.kill('sigint');
    else child.disconnect();
    await eventOf(child, 'exit');
    if (child.connected) await eventOf(child, 'disconnect');
    seen.push(child.exitCode, child.signalCode, child.kill(), child.send(1));
    await eventOf(child, 'error');
    return seen;
  },
  Object.keys(starts),
);
const plain = spawn(node, ['-e', 'console.log("ignored")'], { stdio: 'ignore' });
console.log(plain.connected, plain.send, plain.stdio, await eventOf(plain, 'close'));

const REPORT = `import('node:worker_threads').then(({ parentPort, isMainThread, threadId }) =>
  parentPort.postMessage([isMainThread, threadId > 0, process.argv.slice(2), process.env.OWN, typeof process.umask(), process.chdir.disabled, (process.env.OWN = 'changed')]))`;
process.env.OWN = 'parent';
await printTable(
  'worker',
  async (options) => {
    const worker = new Worker(
      options.eval ? REPORT : new URL(`data:text/javascript,${encodeURIComponent(REPORT)}`),
      options,
    );
    const seen = await Promise.all([eventOf(worker, 'message'), eventOf(worker, 'exit')]);
    return [seen, process.env.OWN, await worker.getHeapSnapshot().catch(summaryOf)];
  },
  [{ env: null }, { eval: true, env: { OWN: 1 }, argv: [2] }],
);
console.log(isMainThread, threadId);
