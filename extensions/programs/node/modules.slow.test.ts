import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { program } from '../runtime/program.ts';
import { runToEnd } from '../runtime/settle.ts';

it("Node's built-in modules behave in a simulated program as they do in real Node", async () => {
  const args = ['--port', '80'];
  const state = ({ seen }: { seen: object }): object => seen;
  const system = defineSystem({
    nodes: { server: program('../testing/use-modules.ts', { args, state }) },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const input = system.generate(1, 5_000_000);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults: [] } }));
  await runToEnd(world);
  expect(world.result().violation).toBeNull();
  expect(world.view.state(0)).toEqual({
    contexts: ['inside', 'inside', 'inside', null],
    compressed: true,
    broken: 'Z_DATA_ERROR',
    inflated: 'test',
    aborts: ['TimeoutError', 'stopped'],
    events: [1, 2],
    signed: true,
    derived: 8,
    marks: 0,
    copied: [true, true, 'ö'],
    machine: ['server', '10.0.0.1'],
    args: '80',
    serialized: { a: [1] },
    required: '/',
    paths: ['/data', '../tmp', '..', 'data/log', '\\data', 'file:///data/'],
    resources: ['TCPServerWrap', 'Timeout'],
    servers: [true, true, true],
    secure: true,
    today: '1/1/2026',
    stack: expect.stringMatching(/^Error: here(\n {4}at (.* \()?file:\/\/\/use-modules\.ts\)?)+$/) as string,
    kinds: ['[object process]', '[object global]'],
    kept: true,
  });
});
