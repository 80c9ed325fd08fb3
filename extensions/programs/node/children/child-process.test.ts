import { expect, it } from 'vitest';
import { logsOfCode } from '../testing/in-program.ts';

const run = (code: string): Promise<readonly string[]> =>
  logsOfCode(`const { exec, execFile, execSync, spawn, spawnSync } = require('child_process'); ${code}`);

it.each([
  ["spawn('mynode', ['a.js'])", 'child_process.spawn'],
  ["spawn('nodemon', ['a.js'])", 'child_process.spawn'],
  ["spawn('node', ['--expose-gc', '--x-p'])", 'child_process.spawn'],
  ["execFile('node')", 'child_process.execFile'],
  ["execFile('other', ['a.js'])", 'child_process.execFile'],
  ["exec('node')", 'child_process.exec'],
  ["exec('other a.js')", 'child_process.exec'],
  ["exec('node a.js | other')", 'child_process.exec'],
  ["execSync('mytput')", 'child_process.execSync'],
  ["execSync('tputs')", 'child_process.execSync'],
  ["execSync('tool set version')", 'child_process.execSync'],
  ["execSync('tool version 2')", 'child_process.execSync'],
  ["spawn('node', ['-e', '']).kill('SIGSTOP')", 'child.kill with SIGSTOP'],
])('refuses %s', async (code, api) => {
  await expect(run(code)).rejects.toThrow(`app uses ${api}, which is not simulated.`);
});

it('recognizes a probe in spite of extra spaces', async () => {
  const code = `for (const line of [' uname', 'git  describe']) {
    const { errno, spawnargs } = spawnSync(line).error;
    console.log(errno, spawnargs);
  }`;
  expect(await run(code)).toEqual(['-2 []', '-2 []']);
});

it.each([
  ['', 'child'],
  ['child.unref()', 'parent'],
  ['child.unref(); child.ref()', 'child'],
])('waits only for a referenced child: %s', async (code, first) => {
  const logs = await run(`
    const child = spawn('node', ['-e', ''], { stdio: 'ignore' }).on('exit', () => console.log('child'));
    process.on('exit', () => console.log('parent')); ${code}`);
  expect(logs[0]).toBe(first);
});

it.each([
  ['inherit', ['out', "'thrown'"]],
  ['ignore', []],
  ['pipe', ['1 out\n', '1 closed false', "2 'thrown'\n", '2 closed false']],
])('handles the output and the uncaught error of a child with stdio %s', async (stdio, lines) => {
  const logs = await run(`
    const child = spawn('node', ['-e', 'console.log("out"); throw "thrown"'], { stdio: '${stdio}' });
    for (const fd of [1, 2])
      child.stdio[fd]?.on('data', (data) => console.log(fd, String(data))).on('close', (hadError) => console.log(fd, 'closed', hadError));
    child.on('close', () => console.log('close'));`);
  expect(logs.slice(0, -1).sort()).toEqual(lines.toSorted());
  expect(logs.at(-1)).toBe('close');
});

it('gives each child a process id of its own, by which it can be signalled', async () => {
  const logs = await run(`
    for (const signal of [undefined, 2]) {
      const child = spawn('node', ['-e', 'setInterval(() => {}, 100)']);
      child.on('spawn', () => process.kill(child.pid, signal));
      child.on('exit', (_, name) => console.log(Number.isInteger(child.pid) && child.pid > process.pid, name));
    }`);
  expect(logs.toSorted()).toEqual(['true SIGINT', 'true SIGTERM']);
});

it('calls back once for an aborted command', async () => {
  const code =
    "execFile('node', ['-e', ''], { signal: AbortSignal.abort() }, ({ code }) => console.log(code))";
  expect(await run(code)).toEqual(['ABORT_ERR']);
});

it.each(['other', 'disconnect'])(
  'keeps a message for late listeners in a child that listens to %s',
  async (event) => {
    const logs = await run(`
    const code = \`process.on('${event}', () => {});
      setTimeout(() => [1, 2].forEach((id) => process.on('message', (text) => console.log(id, text))), 50)\`;
    spawn('node', ['-e', code], { stdio: [0, 1, 2, 'ipc'] }).send('hello');`);
    expect(logs).toEqual(['1 hello', '2 hello']);
  },
);

it('lets a program exit while the channel to its child is open', async () => {
  const code =
    "if (!process.send) { require('child_process').fork(__filename); console.log('exits'); process.exit(); }";
  expect(await logsOfCode(code)).toEqual(['exits']);
});
