import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { socketPath } from '../testing/local-socket.ts';
import { inheritedEnv, runMigration } from './run-migration.ts';
import { Sandbox } from './sandbox.ts';

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

/** Runs a migration whose process is a mock: it sends the requests to the gateway, and ends as described. */
async function migrate({
  kind = 'command',
  requests = ['a'],
  failure = null as string | null,
  output = '',
  hasObjects = true,
  refusedPort = 0,
  statements = {},
}) {
  const folder = dirname(socketPath());
  const warnings: unknown[] = [];
  let maxIdleMs: number | undefined;
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(text));
  vi.spyOn(Sandbox.prototype, 'refusedPort', 'get').mockReturnValue(refusedPort);
  vi.spyOn(Sandbox.prototype, 'run').mockImplementation(async function (this: Sandbox, launch) {
    for (const request of requests)
      await once(connect(`${this.folder}/gateway`).end(request).resume(), 'close');
    maxIdleMs = launch.maxIdleMs?.();
    return { failure, output };
  });
  const accept = (client: Socket, onRequest: () => void) => client.on('data', onRequest);
  const result = await runMigration(
    { kind, command: 'make', cwd: folder, file: `${folder}/a.mjs`, code: '' },
    { folder, statements, variables: () => ({}), accept, finish: () => hasObjects },
  ).catch((error: Error) => error.message);
  expect(readdirSync(folder)).toEqual([]);
  return { result, warnings, maxIdleMs };
}

const text = (pattern: RegExp): unknown => expect.stringMatching(pattern);

it.runIf(ON_LINUX).each([
  [{}, { result: text(/^[\da-f]{16}$/), warnings: [], maxIdleMs: 20_000 }],
  [
    { kind: 'script', statements: { isRunning: true, wereConcurrent: true } },
    { result: '', warnings: [text(/^the migration ran statements on several/)], maxIdleMs: Infinity },
  ],
  [{ hasObjects: false }, { result: "the migration 'make' leaves the database empty: it created no table" }],
  [
    { hasObjects: false, kind: 'script' },
    { result: '', warnings: ['the migration leaves the database empty: it created no table'] },
  ],
  [
    { hasObjects: false, kind: 'script', requests: [] },
    { result: text(/it sent no statement to the database$/), maxIdleMs: Infinity },
  ],
  [{ failure: 'exit', output: '\x1b[1mrefused' }, { result: "the migration 'make' fails: exit\nrefused" }],
  [{ failure: 'exit', refusedPort: 81 }, { result: "the migration 'make' fails: exit" }],
  [{ failure: 'exit', refusedPort: 81, output: 'refused' }, { result: text(/tried port 81\nrefused$/) }],
  [{ failure: 'exit', output: 'no SSL' }, { result: text(/has no TLS/) }],
  [{ failure: 'exit', output: 'connect: permission denied' }, { result: text(/statically linked/) }],
])('reports the outcome of a migration with %j', async (options, expected) => {
  expect(await migrate(options)).toMatchObject(expected);
});

it.runIf(ON_LINUX)('has a digest that depends on the requests, but not on their order', async () => {
  const digestOf = async (...requests: string[]) => (await migrate({ requests })).result;
  const digest = await digestOf('a', 'b');
  expect(await digestOf('b', 'a')).toBe(digest);
  expect(await digestOf('a', 'c')).not.toBe(digest);
});

it('passes on all variables but those that redirect connections', () => {
  const names = ['PGSSLMODE', 'MYSQL_UNIX_PORT', 'MY_PGSSLMODE', 'PGSERVICEFILE'];
  for (const name of names) vi.stubEnv(name, 'set');
  expect(names.filter((name) => name in inheritedEnv())).toEqual(names.slice(2));
});
