import { expect, it } from 'vitest';
import { logsOfCode } from '../testing/in-program.ts';

const run = (code: string): Promise<readonly string[]> =>
  logsOfCode(`
    const fs = require('fs');
    const { log } = console;
    fs.mkdirSync('/a/b', { recursive: true });
    fs.writeFileSync('/a/file', '1');
    ${code}`);

it.each([
  ["'/a'", ['change file', 'rename link']],
  ["'/a', { recursive: true }", ['change file', 'rename b/c', 'rename link']],
  ["'/a/file', 'hex'", ['change 66696c65']],
  ["'/'", ['rename ab']],
])('reports the changes that fs.watch(%s) covers', async (given, events) => {
  const logs = await run(`
    fs.watch(${given}, log);
    fs.appendFileSync('/a/file', fs.readFileSync('/a/file'));
    fs.mkdirSync('/a/b/c');
    fs.mkdirSync('/ab');
    fs.symlinkSync('/a/file', '/a/link');`);
  expect(logs).toEqual(events);
});

it.each(
  ['watch', 'watchFile'].flatMap((name): [string, boolean][] => [
    [`${name}('/a', log)`, true],
    [`${name}('/a', log).unref()`, false],
    [`${name}('/a', { persistent: false }, log)`, false],
    [`${name}('/a', { persistent: false }, log).ref()`, true],
  ]),
)('keeps the program alive with fs.%s: %s', async (call, isAlive) => {
  expect(await run(`fs.${call}; process.on('exit', () => log('exit'))`)).toEqual(isAlive ? [] : ['exit']);
});

it('ends a watcher once, and drops its pending events', async () => {
  const logs = await run(`
    const watcher = fs.watch('/a', log).on('close', () => log('close'));
    const poller = fs.watchFile('/a', log).on('stop', () => log('stop'));
    fs.mkdirSync('/a/c');
    watcher.close(); watcher.close(); poller.stop(); poller.stop();
    setTimeout(() => {}, 50);`);
  expect(logs).toEqual(['close', 'stop']);
});

it('closes the watcher of an iterator when the loop ends', async () => {
  const logs = await run(`
    (async () => { for await (const event of fs.promises.watch('/a')) return log(event.eventType, event.filename); })();
    fs.mkdirSync('/a/c');
    process.on('exit', () => log('exit'));`);
  expect(logs).toEqual(['rename c', 'exit']);
});

it('gives the zeros of a missing file as bigints on request', async () => {
  expect(await run("fs.watchFile('/new', { bigint: true }, ({ size }) => log(size))")).toEqual(['0n']);
});

it('polls a file until its last listener is removed, with zeros for a missing file', async () => {
  const logs = await run(`
    const [one, two] = ['one', 'two'].map((name) => (now, before) => log(name, before.size, now.size));
    for (const listener of [one, two]) fs.watchFile('/new', { interval: 10 }, listener);
    [
      () => fs.renameSync('/a/file', '/new'),
      () => fs.unwatchFile('/new', one),
      () => fs.appendFileSync('/new', '2'),
      () => fs.unlinkSync('/new'),
      () => fs.unwatchFile('/new'),
      () => fs.unwatchFile('/new'),
    ].forEach((step, at) => setTimeout(step, 50 * (at + 1)));
    process.on('exit', (code) => log('exit', code));`);
  expect(logs).toEqual(['one 0 0', 'two 0 0', 'one 0 1', 'two 0 1', 'two 1 2', 'two 2 0', 'exit 0']);
});
