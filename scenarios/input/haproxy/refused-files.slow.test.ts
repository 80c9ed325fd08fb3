import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { HAPROXY } from '../../nodes/balancer/testing/haproxy.ts';
import { REMOVED_DIRECTIVES, REMOVED_GLOBALS } from './refused-files.ts';

const FILE = `defaults
  mode tcp
  timeout connect 5s
listen controllers
  bind 127.0.0.1:8443
  balance roundrobin
  option httpchk GET /health-checks/controller/raft
  default-server check check-ssl verify none
  server ctrl1 127.0.0.1:1281
  server ctrl2 127.0.0.1:1282
  server ctrl3 127.0.0.1:1283
`;

/** Checks files with HAProxy and with `check-config`. */
async function check(...files: readonly (string | Buffer)[]) {
  const sandbox = new Sandbox();
  try {
    const names = files.map((_, at) => `haproxy-${at}.cfg`);
    for (const [at, name] of names.entries()) writeFileSync(join(sandbox.directory, name), files[at] ?? '');
    const options = ['-c', ...names.flatMap((name) => ['-f', name])];
    const { status, error } = spawnSync(HAPROXY, options, { cwd: sandbox.directory });
    if (error !== undefined) throw error;
    const exitCode = await sandbox.run(
      createBackend(sandbox.host()),
      'check-config',
      ...names,
      '--require-complete',
    );
    return { starts: status === 0, isSound: exitCode === 0, output: sandbox.stdout };
  } finally {
    sandbox.remove();
  }
}

it.each([
  ['a byte order mark', `\uFEFF${FILE}`],
  ['UTF-16', Buffer.from(`\uFEFF${FILE}`, 'utf16le')],
  ['UTF-16 without a mark', Buffer.from(FILE, 'utf16le')],
  ['bare carriage returns', FILE.replaceAll('\n', '\r')],
  ['a NUL character', `${FILE}# \0\n`],
  ...REMOVED_DIRECTIVES.map((name) => [name, `${FILE}backend other\n  ${name} 1\n`]),
  ...REMOVED_GLOBALS.map((name) => [name, `global\n  ${name} 2 # lockstep: accept\n${FILE}`]),
])('a file with %s starts no HAProxy, and is not sound', async (_, file) => {
  expect(await check(file ?? '')).toMatchObject({ starts: false, isSound: false });
});

it.each([
  ['line feeds', FILE],
  ['Windows line ends', FILE.replaceAll('\n', '\r\n')],
  ['the option that has replaced a removed keyword', `${FILE}backend other\n  option redispatch\n`],
])('a file with %s is sound, and gets the advice to check the rest', async (_, file) => {
  const output: unknown = expect.stringContaining('run `haproxy -c` too');
  expect(await check(file)).toEqual({ starts: true, isSound: true, output });
});

it('names the file and line of a byte order mark among several files', async () => {
  const { output } = await check(FILE, '\uFEFFbackend other\n');

  expect(output).toMatch(/haproxy-1\.cfg:1:1.*byte order mark/);
});

it('blames the expectation that lets followers pass', async () => {
  const { output } = await check(`${FILE}  http-check expect rstatus (200|429)\n`);

  expect(output).toMatch(/haproxy-0\.cfg:12:3.*`http-check expect rstatus \(200\|429\)` accepts both/);
});
