import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { openView } from '../../../view/open-view.ts';
import { REAL_MACHINE } from '../../../view/view.ts';
import { openGateway } from './gateway.ts';
import { Sandbox } from './sandbox.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-sandbox-'));
const DECOY_SOCKETS = [join(root, '.s.PGSQL.5432'), join(root, 'other.sock')] as const;
let decoyConnections = 0;
const decoys = Array.from({ length: 3 }, () =>
  createServer((client) => {
    decoyConnections += 1;
    client.end('decoy');
  }),
);
let decoyPort = 0;

beforeAll(async () => {
  decoys[0]?.listen(0, '127.0.0.1');
  DECOY_SOCKETS.forEach((path, at) => decoys[at + 1]?.listen(path));
  await Promise.all(decoys.map((decoy) => once(decoy, 'listening')));
  decoyPort = (decoys[0]?.address() as AddressInfo).port;
});
afterEach(() => expect(decoyConnections).toBe(0));
afterAll(() => {
  for (const decoy of decoys) decoy.close();
  rmSync(root, { recursive: true });
});

async function inSandbox<T>(
  work: (sandbox: Sandbox, port: number) => Promise<T>,
  useLandlock = true,
  hasView = true,
): Promise<T> {
  const folder = mkdtempSync(join(root, 'm'));
  const view = hasView ? await openView({ folder, directory: root }) : REAL_MACHINE;
  const gateway = await openGateway(view, folder, (client) => client.end('gateway'));
  const sandbox = new Sandbox(view, folder, gateway, useLandlock);
  try {
    return await work(sandbox, gateway.port);
  } finally {
    gateway.close();
    sandbox.close();
    await view.close();
  }
}

const run = (sandbox: Sandbox, argv: readonly string[], timeoutMs = 30_000) =>
  sandbox.run({ argv, cwd: root, env: process.env, timeoutMs });
const node = async (sandbox: Sandbox, code: string): Promise<string> =>
  (await run(sandbox, [process.execPath, '-e', code])).output;
const greeting = (address: object): string =>
  `require('net').connect(${JSON.stringify(address)}).on('error', (error) => console.log(error.code)).pipe(process.stdout)`;

it.each([true, false])(
  "redirects a sandboxed process's connections to any other server to the temporary database's gateway (Landlock: %s)",
  (useLandlock) =>
    inSandbox(async (sandbox) => {
      for (const host of ['127.0.0.1', 'localhost'])
        expect(await node(sandbox, greeting({ host, port: decoyPort }))).toBe('gateway');
      expect(await node(sandbox, greeting({ path: DECOY_SOCKETS[0] }))).toBe('gateway');
      expect(await node(sandbox, greeting({ path: DECOY_SOCKETS[1] }))).toBe('ECONNREFUSED');
    }, useLandlock),
);

const STATIC_CLIENT = `
#include <netinet/in.h>
#include <stdlib.h>
int main(int count, char **args) {
  struct sockaddr_in to = {AF_INET, htons(atoi(args[1])), {htonl(INADDR_LOOPBACK)}};
  return connect(socket(AF_INET, SOCK_STREAM, 0), (void *)&to, sizeof to) ? 7 : 0;
}`;

it.each([true, false])(
  'prevents a statically linked program, which ignores the preloaded library, from reaching other servers (Landlock: %s)',
  (useLandlock) =>
    inSandbox(async (sandbox, port) => {
      const client = join(root, 'client');
      execFileSync('gcc', ['-static', '-x', 'c', '-o', client, '-'], { input: STATIC_CLIENT });
      expect((await run(sandbox, [client, String(decoyPort)])).failure).toBe('exit code 7');
      const expected = sandbox.confinement === 'landlock' ? null : 'exit code 7';
      expect((await run(sandbox, [client, String(port)])).failure).toBe(expected);
    }, useLandlock),
);

/** Runs a program as on a kernel that has no seccomp filters. */
const WITHOUT_SECCOMP = `
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>
int main(int count, char **args) {
  struct sock_filter steps[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_prctl, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 16), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, PR_SET_SECCOMP, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | 22), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
  struct sock_fprog filter = {6, steps};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) || execv(args[1], args + 1);
}`;

it('runs nothing on a kernel that cannot confine a statically linked program', async () => {
  const [launcher, folder] = [join(root, 'without-seccomp'), mkdtempSync(join(root, 'm'))];
  execFileSync('gcc', ['-x', 'c', '-o', launcher, '-'], { input: WITHOUT_SECCOMP });
  const { outputFiles } = await build({
    stdin: {
      contents: `import { Sandbox } from './sandbox.ts';
        import { REAL_MACHINE } from '../../../view/view.ts';
        new Sandbox(REAL_MACHINE, ${JSON.stringify(folder)}, { port: ${decoyPort}, socket: '' })
          .run({ argv: ['touch', 'ran'], cwd: ${JSON.stringify(folder)}, env: process.env, timeoutMs: 30000 })
          .catch(({ message }) => console.log(message));`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
  });
  writeFileSync(join(folder, 'run.mjs'), outputFiles[0].text);
  const { stdout } = await promisify(execFile)(launcher, [process.execPath, join(folder, 'run.mjs')]);
  expect(stdout).toContain('this kernel has no seccomp filters');
  expect(existsSync(join(folder, 'ran'))).toBe(false);
});

it('gives sandboxed processes the same time and random numbers in each run, and different ones once its clock has advanced', async () => {
  const code = `const c = require('crypto');
    console.log(new Date(), Math.random(), c.randomUUID(), c.randomBytes(8), c.getRandomValues(new Uint8Array(4)))`;
  const twice = (): Promise<string[]> =>
    inSandbox(async (sandbox) => {
      const before = await node(sandbox, code);
      sandbox.tick();
      return [before, await node(sandbox, code)];
    });
  const [before = '', after = ''] = await twice();
  expect(await twice()).toEqual([before, after]);
  expect(before.slice(0, 24)).toBe('2026-01-01T11:00:00.000Z');
  expect(after.slice(0, 24)).toBe('2026-01-01T11:00:00.001Z');
  for (const at of [1, 2]) expect(after.split(' ')[at]).not.toBe(before.split(' ')[at]);
});

it('ends a busy wait, a command that hangs, and the processes that a command leaves running', () =>
  inSandbox(async (sandbox) => {
    expect(
      await node(sandbox, "for (const end = Date.now() + 500; Date.now() < end; ); console.log('done')"),
    ).toBe('done');
    expect(await run(sandbox, ['sleep', '600'], 200)).toEqual({
      failure: 'no exit within 0.2 s',
      wasIdle: false,
      exitCode: null,
      output: '',
    });
    const { output } = await run(sandbox, ['sh', '-c', 'sleep 600 & echo $!']);
    expect((await run(sandbox, ['sh', '-c', `cat /proc/${output}/cmdline 2>/dev/null`])).output).toBe('');
  }));

it('runs nothing if the library cannot be loaded', () =>
  inSandbox(async (sandbox) => {
    writeFileSync(join(sandbox.folder, 'preloaded.so'), 'broken');
    await expect(node(sandbox, greeting({ host: '127.0.0.1', port: decoyPort }))).rejects.toThrow(
      'the command was not run',
    );
  }));

it.runIf(process.getuid?.() === 0)('rejects connections from other users of the real machine', () =>
  inSandbox(
    async (_sandbox, port) => {
      const read = async (uid: number): Promise<string> =>
        (
          await promisify(execFile)('bash', ['-c', `cat </dev/tcp/127.0.0.1/${port}; true`], {
            uid,
            cwd: '/',
          })
        ).stdout;
      expect(await read(0)).toBe('gateway');
      expect(await read(65_534)).toBe('');
    },
    true,
    false,
  ),
);

it('reports how a command has ended, with the end of its output', () =>
  inSandbox(async (sandbox) => {
    expect(await run(sandbox, ['sh', '-c', 'printf %05000d 7; exit 3'])).toEqual({
      failure: 'exit code 3',
      exitCode: 3,
      wasIdle: false,
      output: '7'.padStart(4000, '0'),
    });
    const controller = new AbortController();
    const launch = {
      argv: ['sh', '-c', 'echo up; exec sleep 600'],
      cwd: root,
      env: process.env,
      timeoutMs: 30_000,
    };
    expect(
      await sandbox.run({ ...launch, signal: controller.signal, onOutput: () => controller.abort() }),
    ).toEqual({ failure: 'killed by SIGKILL', exitCode: null, wasIdle: false, output: 'up' });
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    expect(
      await sandbox.run({ ...launch, maxIdleMs: () => 0, onOutput: () => vi.advanceTimersByTime(1000) }),
    ).toEqual({ failure: null, exitCode: null, wasIdle: true, output: 'up' });
  }));

it('shares the routes and the flags of ports with the library', () =>
  inSandbox(async (sandbox) => {
    // These are the offsets in `clock/migration-process.c`.
    const [file, flags, routes] = [join(sandbox.folder, 'shared'), 244, 244 + 65_536];
    const bytes = await readFile(file);
    bytes.set([1, 2, 4, 5], flags + 80);
    writeFileSync(file, bytes);
    expect(sandbox.ports()).toEqual({ listening: [80, 81, 83], refused: [82] });
    sandbox.routeTests(new Map([[81, 1234]]));
    const routed = await readFile(file);
    expect(sandbox.ports()).toEqual({ listening: [], refused: [] });
    expect(routed.readUInt16LE(routes + 162)).toBe(1234);
    expect(routed).toHaveLength(routes + 131_072);
  }));
