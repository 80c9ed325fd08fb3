import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../sim/index.ts';
import { loadPrograms } from './load-programs.ts';
import { program } from './program.ts';
import { runToEnd } from './settle.ts';

it('a program with a slow top-level await exposes its state only once it has loaded, and its errors are located in its source file', async () => {
  const seen: unknown[] = [];
  const state = ({ loaded }: { loaded: readonly string[] }): object => ({ count: loaded.length });
  const system = defineSystem({
    nodes: { a: program('../testing/slow-loader.ts', { state }) },
    properties: [
      always('the state is an object', (world) => {
        seen.push(world.state('a'));
        return true;
      }),
    ],
  });
  await loadPrograms(system);
  const input = system.generate(1);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults: [] } }));
  await runToEnd(world);
  expect(seen[0]).toBeUndefined();
  expect(seen).toContainEqual({ count: 1 });
  expect(world.result().violation).toMatchObject({
    property: 'no-crash',
    message: "ENOENT: no such file or directory, open 'settings'",
    seen: expect.stringMatching(/^it threw at load \(slow-loader\.ts:6:\d+\)/) as string,
  });
});
