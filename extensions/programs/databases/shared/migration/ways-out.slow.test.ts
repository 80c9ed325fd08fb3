import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { REAL_MACHINE } from '../../../view/view.ts';
import { openGateway } from './gateway.ts';
import { Sandbox } from './sandbox.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-ways-'));
const [UNIX, INET, INET6] = [1, 2, 10];
const [STREAM, DATAGRAM, PACKETS] = [1, 2, 5];
const MULTIPATH_TCP = 262;
const SENDS = ['connect', 'sendto', 'sendmsg', 'sendmmsg'];

/** Each kind of socket on which a server of this machine can listen, with the calls that reach it. */
const SERVERS = [
  { name: 'TCP', family: INET, type: STREAM, address: '0', calls: SENDS },
  { name: 'UDP', family: INET, type: DATAGRAM, address: '0', calls: SENDS },
  ...[join(root, 'socket-'), `@${root}-`].flatMap((prefix) =>
    [STREAM, PACKETS, DATAGRAM].map((type) => ({
      name: `${prefix.startsWith('@') ? 'abstract' : 'named'} Unix socket of type ${type}`,
      family: UNIX,
      type,
      address: prefix + type,
      calls: type === DATAGRAM ? [...SENDS, 'socketpair'] : ['connect'],
    })),
  ),
];

beforeAll(() => {
  const source = join(import.meta.dirname, '../testing/ways-out.c');
  execFileSync('gcc', ['-o', join(root, 'dynamic'), source]);
  execFileSync('gcc', ['-static', '-o', join(root, 'static'), source]);
});
afterAll(() => rmSync(root, { recursive: true }));

/** The sandbox has no view, as on a disposable machine, where it alone keeps a command from other servers. */
async function sandboxFor(use: string): Promise<(line: string) => Promise<string>> {
  const folder = mkdtempSync(join(root, 'm'));
  const gateway = await openGateway(REAL_MACHINE, folder, (client) => client.end());
  const sandbox = new Sandbox(REAL_MACHINE, folder, gateway, use !== 'migrations without Landlock');
  if (use === 'start scripts and tests') sandbox.routeTests(new Map());
  onTestFinished(() => void [gateway.close(), sandbox.close()]);
  return async (line) =>
    (await sandbox.run({ argv: ['sh', '-c', line], cwd: root, env: process.env, timeoutMs: 30_000 })).output;
}

describe.each(['migrations', 'migrations without Landlock', 'start scripts and tests'])('for %s', (use) => {
  it.each(SERVERS)(
    'keeps every call of any program from a $name',
    async ({ family, type, address, calls }) => {
      const own = family === UNIX ? `${address}-${use.length}` : address;
      const canary = spawn(join(root, 'static'), [family, type, 0, 'canary', own].map(String));
      onTestFinished(() => void canary.kill());
      const port = String(await once(canary.stdout, 'data')).trim();
      let output = '';
      canary.stdout.on('data', (data) => (output += String(data)));
      const lineOf = (program: string, call: string, protocol = 0): string =>
        `${program} ${family} ${type} ${protocol} ${call} ${family === UNIX ? own : port}`;
      // Without its variables, a dynamically linked program does not load the library either.
      const lines = ['./dynamic', './static', 'env -i ./dynamic'].flatMap((program) => [
        ...calls.map((call) => lineOf(program, call)),
        ...(family === INET && type === STREAM ? [lineOf(program, 'connect', MULTIPATH_TCP)] : []),
      ]);
      await (
        await sandboxFor(use)
      )(lines.join('; '));
      await sleep(20);
      expect(output).toBe('');

      for (const call of calls) spawnSync('sh', ['-c', lineOf('./static', call)], { cwd: root });
      await expect.poll(() => output).toBe('reached\n'.repeat(calls.length));
    },
  );

  it('lets a statically linked program create only the stream sockets whose connections it restricts', async () => {
    const allowed = [UNIX, INET, INET6].map((family) => `${family}/${STREAM}`);
    const created = (await (await sandboxFor(use))('./static')).split(' ');
    expect(created).toContain(`${INET}/${STREAM}`);
    expect(created.filter((each) => !allowed.includes(each))).toEqual([]);
  });
});
