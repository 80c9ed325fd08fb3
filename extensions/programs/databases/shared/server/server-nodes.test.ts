import { expect, it } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { createProgramProcess } from '../../../runtime/program-process.ts';
import { simulate } from '../../../script/simulate.ts';
import { MockProgram } from '../testing/mock-program.ts';
import { MockServerProcess } from '../testing/mock-server-process.ts';
import { ServerNodes, addressOfNode } from './server-nodes.ts';
import type { ServerDefinition } from './server-nodes.ts';

function nodeOf(definition: ServerDefinition) {
  const nodes = new ServerNodes(definition);
  const load = () => ({ digest: '', start: () => nodes.start() });
  return createProgramProcess(load, { file: '/mock', args: [], env: {}, files: {} }, (program) =>
    nodes.stateOf(program),
  );
}

it('keeps the data of a server through a kill and a crash, until its disk is wiped', async () => {
  const [servers, starts]: [MockServerProcess[], unknown[]] = [[], []];
  const node = nodeOf({
    create: () => servers[servers.push(new MockServerProcess()) - 1],
    start: (server, _program, _enqueue, isFirst) => ({
      state: { starts: starts.push([servers.indexOf(server), isFirst]) },
    }),
  });
  await simulate(1, async (world) => {
    await world.start('db', node);
    await world.kill('db', 'SIGKILL');
    await world.sleep('5s');
    await world.restart('db');
    await world.inject({ kind: 'diskWipe', node: 'db', for: SECOND });
    await world.sleep('2s');
    expect(world.state('db')).toEqual({ starts: 4 });
  });
  expect(starts).toEqual([
    [0, true],
    [0, false],
    [0, false],
    [1, false],
  ]);
  expect(servers.map(({ events }) => events)).toEqual([['killed'], ['killed']]);
});

it.each([
  [true, ['a', 'FATAL b', '"s":"E" c', '"s":"I" d'], /does not start: FATAL b; "s":"E" c(?!;)/],
  [true, ['a', 'b', 'c', 'd'], /does not start: b; c; d/],
  [false, ['a'], /too slow/],
])('explains a start that fails (exited: %s, log: %j)', async (hasEnded, log, message) => {
  const server = Object.assign(new MockServerProcess(), { log });
  server.rounds.hasEnded = hasEnded;
  const node = nodeOf({ create: () => server, start: () => Promise.reject(new Error('too slow')) });
  await expect(simulate(1, (world) => world.start('db', node))).rejects.toThrow(message);
});

it('finds the address of any other node', () => {
  const program = { ...new MockProgram(), name: 'ann' };
  expect(['db', 'bob'].map((node) => addressOfNode(program, 'to', node))).toEqual(['10.0.0.1', '10.0.0.3']);
  for (const node of ['ann', 'eve'])
    expect(() => addressOfNode(program, 'to', node)).toThrow(/Other nodes: db, bob$/);
});
