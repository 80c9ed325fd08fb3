import { afterEach, expect, it, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { simulate } from '../../script/simulate.ts';
import { runProgram } from '../../testing/run-program.ts';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { Launcher } from '../shared/server/launcher.ts';
import { mongodb } from './mongodb.ts';
import { mockInstallation } from './testing/mock-installation.ts';
import { MockServer } from './testing/mock-server.ts';

afterEach(() => void vi.restoreAllMocks());

const names = (length: number) => Array.from({ length }, (_, at) => `m${at}`);

it.each([
  [{ database: 'shop', state: 'items' }, 'a query is an object'],
  [{ database: 'shop', invariants: { holds: { collection: 'a', where: {} } } }, "'where'"],
  [{ state: { collection: 'a' } }, 'name the database'],
  ...['m1', [], names(8)].map((members) => [{ members }, 'one to seven']),
  ...['-rs', 'rs 0', ''].map((replicaSet) => [{ replicaSet }, 'one word']),
])('refuses the options %j', (options, message) => {
  expect(() => mongodb(options)).toThrow(message);
});

it('is a database with its invariants, and has a test server unless it has members', () => {
  const single = mongodb({ database: 'shop', invariants: { 'it holds': { collection: 'a' } } });
  expect(single).toMatchObject({
    isDatabase: true,
    invariants: [{ name: 'it-holds' }],
    testServer: expect.any(Function) as unknown,
  });
  expect(mongodb({ members: names(7), replicaSet: 'my-set' })).not.toHaveProperty('testServer');
});

/** Makes each new server a mock. Those of nodes give the responses to `hello` in turn, and repeat the last one. */
function mockServers(...hellos: object[]) {
  mockInstallation();
  const created: { name: string; server: MockServer; node: RunningProgram }[] = [];
  vi.spyOn(Launcher.prototype, 'createServer').mockImplementation(({ host }, _files, _source, prefix) => {
    const server = new MockServer();
    const left = prefix === 'template' ? [{ isWritablePrimary: true }] : [...hellos];
    server.respond = () => ({ ok: 1, ...(left.length > 1 ? left.shift() : left[0]) });
    created.push({ name: prefix ?? host, server, node: program() });
    return server;
  });
  return created;
}

it.runIf(ON_LINUX)('starts a single server three seconds early, and waits until it is the primary', () =>
  simulate(1, async (world) => {
    const created = mockServers({}, { isWritablePrimary: true });
    await world.start('docs', mongodb());
    await world.sleep('5s');
    const [server, node] = [created[1].server, created[1].node];
    expect(server.commands).toHaveLength(2);
    expect(node.admin?.kind).toBe('mongodb');
    expect(world.state('docs')).toEqual({});
    expect(server.now).toBeCloseTo(Date.UTC(2026, 0, 1, 11, 59, 57) * 1000, -6);
  }),
);

it.runIf(ON_LINUX)(
  'lets the first member try ten times to become the primary, but not after a restart',
  async () => {
    const created = mockServers({}, {}, { secondary: true, primary: 'm1' }, { secondary: true });
    const member = mongodb({ members: names(2) });
    const attempts = () =>
      created.map(({ name, server }) => [
        name,
        server.commands.filter((command) => 'replSetStepUp' in command).length,
      ]);
    const system = defineSystem({
      nodes: { m0: member, m1: member },
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    });
    await runProgram(system, 1, [{ at: 10 * SECOND, fault: { kind: 'crash', node: 'm0', for: SECOND } }]);
    expect(Object.fromEntries(attempts())).toEqual({ template: 0, m0: 8, m1: 0 });
    expect(created.flatMap(({ node }) => node.admin ?? [])).toEqual([]);
  },
);

it.runIf(ON_LINUX).each([
  [['m1'], 0, 'does not name the node m0'],
  [['m0', 'm1'], 0, "a member is 'm1'"],
  [['m0'], 1, 'address space randomization'],
])('does not start the members %j if setarch exits with %i', async (members, exitCode, message) => {
  mockInstallation(exitCode);
  await expect(simulate(1, (world) => world.start('m0', mongodb({ members })))).rejects.toThrow(message);
});
