import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { logsOf } from '../testing/logs-of.ts';

const run = (name: string, code: string) =>
  logsOf(join(temporaryProject({ [name]: `process.on('exit', () => console.log('exit')); ${code}` }), name));

it.each([
  ['() => {}', []],
  ['{ a: 1, f() {} }', []],
  ['{ a: 1 }', ['exit']],
  ['null', ['exit']],
  ['undefined', ['exit']],
])('keeps an idle program alive only if its exports can be called: %s', async (exports, logs) => {
  expect(await run('main.cjs', `module.exports = ${exports};`)).toEqual(logs);
});

it('waits for an unreferenced timer only while the entry module does', async () => {
  const code =
    'await new Promise((resolve) => setTimeout(resolve, 5).unref()); console.log(1); setTimeout(console.log, 5, 2).unref();';
  expect(await run('main.mjs', code)).toEqual(['1', 'exit']);
});

it('treats `throw undefined` as an uncaught exception, as Node does', async () => {
  const code = "process.on('uncaughtException', console.log); setTimeout(() => { throw undefined; });";
  expect(await run('main.cjs', code)).toEqual(['undefined uncaughtException', 'exit']);
});

it('passes on a rejection whose reason has no prototype, as Node does', async () => {
  const code =
    "process.on('uncaughtException', ({ message }) => console.log(message.split('reason ')[1])); Promise.reject(Object.create(null));";
  expect(await run('main.cjs', code)).toEqual(['"[object Object]".', 'exit']);
});

it('crashes with an uncaught value that has no prototype', async () => {
  const file = join(temporaryProject({ 'main.cjs': 'throw Object.create(null);' }), 'main.cjs');
  expect(await logsOf(file, { restart: '5s' })).toEqual(['Uncaught [Object: null prototype] {}']);
});
