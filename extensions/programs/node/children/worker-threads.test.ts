import { expect, it } from 'vitest';
import { logsOfCode } from '../testing/in-program.ts';

it.each([
  ['', ['out', 'error', 'exit']],
  ['worker.unref()', ['exit']],
  ['worker.unref(); worker.ref()', ['out', 'error', 'exit']],
  ["worker.unref(); worker.on('message', log)", ['out', 'error', 'exit']],
  ["worker.unref(); worker.on('other', log)", ['exit']],
  ["worker.unref(); worker.on('message', log).off('message', log)", ['exit']],
  ["worker.on('message', log).unref(); worker.on('message', log)", ['exit']],
  ["worker.unref(); new BroadcastChannel('open')", ['out', 'error']],
  [
    "worker.stdout.on('end', () => log('end')); worker.stderr.on('end', () => log('end'))",
    ['out', 'error', 'end', 'end', 'exit'],
  ],
  ['worker.terminate().then(log)', ['0', 'exit']],
  ["worker.on('online', () => worker.terminate(log))", ['exit']],
])('runs a worker as long as something keeps its parent alive: %s', async (code, lines) => {
  const logs = await logsOfCode(`
    const { Worker } = require('worker_threads');
    const { log } = console;
    const worker = new Worker('setTimeout(() => { console.log("out"); console.error("error") }, 50)', { eval: true });
    process.on('exit', () => log('exit')); ${code}`);
  expect(logs).toEqual(lines);
});

it('keeps a worker alive while it reads its input', async () => {
  const logs = await logsOfCode(`
    const { Worker } = require('worker_threads');
    for (const code of ['process.stdin.pipe(process.stdout)', 'setTimeout(() => {}, 200)']) {
      const worker = new Worker(code, { eval: true, stdin: true }).on('exit', console.log);
      setTimeout(() => worker.stdin.end('late'), 100);
    }`);
  expect(logs).toEqual(['late', '0', '0']);
});

it('keeps captured output until it is read, including that of a nested worker', async () => {
  const logs = await logsOfCode(`
    const { Worker } = require('worker_threads');
    const code = \`console.error('own'); new (require('worker_threads').Worker)('console.log("nested")', { eval: true })\`;
    const worker = new Worker(code, { eval: true, stdout: true, stderr: true });
    worker.on('exit', () => console.log('read', String(worker.stderr.read()) + worker.stdout.read()));`);
  expect(logs).toEqual(['read own\nnested\n']);
});
